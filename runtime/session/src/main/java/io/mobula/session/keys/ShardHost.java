package io.mobula.session.keys;

import io.mobula.api.Fn;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.KeyHandles;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.host.HostEvent;
import io.mobula.core.id.ProcessId;
import io.mobula.core.keys.ShardTurns;
import io.mobula.report.Counts;
import io.mobula.session.MobulaSession;
import io.mobula.session.state.StateStorage;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The shards of one version of some actors by key in this process. They share its factory and its thread, which follows
 * the definition, lets keys sleep, looks for deadlocks, and moves shards to other nodes.
 *
 * <p>Thread safety: any thread.
 */
final class ShardHost {
    private static final Logger LOG = LazyLogger.of(ShardHost.class);
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long MAX_CLOSING_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Shards end if the program that has started them does not write their definition within this time. */
    private static final long MAX_PENDING_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A shard with an older call is not moved for the sake of balance, because its other keys would wait for that call. */
    private static final long SHORT_CALL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The hosts of a process by their versions, and the heap that they share. */
    private record All(Map<String, ShardHost> byVersion, HeapWatch heap) {
        static All of(StateStorage storage) {
            var all = new All(new ConcurrentHashMap<>(), new HeapWatch());
            if (storage.isEmbedded()) storage.beforeClose(all::awaitNestedCalls);
            return all;
        }

        /** The next embedded program may come much later, or lack the code of these calls. */
        private void awaitNestedCalls() {
            long endNanos = System.nanoTime() + MAX_CLOSING_NANOS;
            while (hasNestedCalls() && System.nanoTime() - endNanos < 0)
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            for (ShardHost host : byVersion.values()) {
                long count = host.shards.stream()
                        .mapToLong(KeyShard::unfinishedSends)
                        .sum();
                if (count > 0)
                    LOG.warn(
                            "The {} have {}. The next program that defines them goes on with that work",
                            host.group,
                            Counts.of(count, "unfinished send"));
            }
        }

        private boolean hasNestedCalls() {
            return byVersion.values().stream()
                    .flatMap(host -> host.shards.stream())
                    .anyMatch(shard -> shard.turns().ask(ShardTurns::nestedCalls) > 0);
        }
    }

    private final All all;
    private final String id;
    private final GroupName group;
    private final ShardRequest.Start version;
    private final MobulaSession session;
    private final Set<KeyShard> shards = ConcurrentHashMap.newKeySet();
    private final Set<KeyTurn> searched = ConcurrentHashMap.newKeySet();
    private final ShardBalance balance = new ShardBalance();
    private final long startNanos = System.nanoTime();

    /** Completes when the journal names this version, or is empty if it never will. */
    private final CompletableFuture<Optional<Definition>> definition = new CompletableFuture<>();

    private volatile boolean replaced;
    private volatile @Nullable SavedValue savedFactory;
    private volatile @Nullable Object code;
    private volatile Map<GroupName, String> otherVersions = new ConcurrentHashMap<>();

    private ShardHost(All all, String id, KeyShard first) {
        this.all = all;
        this.id = id;
        this.group = first.group();
        this.version = first.start;
        this.session = first.session();
    }

    static ShardHost join(KeyShard shard) {
        All all = shard.session().runtime().process().part(All.class, All.class, () -> All.of(shard.storage()));
        String id = shard.session().project() + "/" + shard.group().shardPrefix(shard.start.version());
        synchronized (all) {
            ShardHost host = all.byVersion.computeIfAbsent(id, _ -> new ShardHost(all, id, shard));
            host.shards.add(shard);
            if (host.shards.size() == 1) Threads.virtual("mobula-keys").start(host::watch);
            return host;
        }
    }

    void remove(KeyShard shard) {
        synchronized (all) {
            shards.remove(shard);
            if (shards.isEmpty()) all.byVersion.remove(id);
        }
    }

    /** Blocks until the journal names this version. Empty if it names a later one. */
    Optional<Definition> awaitDefinition() {
        return definition.join().filter(_ -> !replaced);
    }

    @SuppressWarnings("unchecked") // the definition has saved such a function
    Fn<String, ?> factory() {
        return code() instanceof KeyHandles.Migrating both ? both.factory() : (Fn<String, ?>) code();
    }

    Optional<Fn<Object, ?>> migration() {
        return code() instanceof KeyHandles.Migrating both ? Optional.of(both.migration()) : Optional.empty();
    }

    /** Loads the saved factory at the first call, and again after a failure. */
    private Object code() {
        Object known = code;
        if (known != null) return known;
        synchronized (this) {
            if (code == null)
                code = StateStorage.of(session.runtime()).loadState(Objects.requireNonNull(savedFactory), session);
            return Objects.requireNonNull(code);
        }
    }

    /** A text that changes with each version of these keys. It may be a second old. May block. */
    String versionOf(GroupName keys) {
        if (keys.equals(group)) return version.version();
        try {
            return otherVersions.computeIfAbsent(
                    keys,
                    _ -> Definition.find(StateStorage.of(session.runtime()).journal(), keys)
                            .map(Definition::version)
                            .orElse("removed"));
        } catch (RuntimeException unreadable) {
            return "unknown";
        }
    }

    /** Lets keys of all names sleep if the heap is short. */
    void makeRoom() {
        if (all.heap.isShort())
            for (ShardHost host : all.byVersion.values())
                for (KeyShard shard : host.shards) shard.turns().tell(ShardTurns::sleepOldest);
    }

    private void watch() {
        CompletableFuture<Void> changed = CompletableFuture.completedFuture(null);
        for (long tick = System.nanoTime(); !shards.isEmpty(); ) {
            try {
                if (changed.isDone()) changed = follow();
                changed.exceptionally(_ -> null)
                        .completeOnTimeout(null, tick - System.nanoTime(), TimeUnit.NANOSECONDS)
                        .join();
                if (System.nanoTime() - tick < 0) continue;
                tick = System.nanoTime() + TICK_NANOS;
                tend();
            } catch (RuntimeException failure) {
                LOG.debug("Could not look after the {}", group, failure);
                LockSupport.parkNanos(TICK_NANOS);
                tick = System.nanoTime();
            }
        }
        definition.complete(Optional.empty());
    }

    /** Reads the definition. The result completes when it should be read again. */
    private CompletableFuture<Void> follow() {
        Journal journal = StateStorage.of(session.runtime()).journal();
        Optional<Definition> present = Definition.find(journal, group);
        long streamVersion = Definition.streamVersion(present);
        if (present.isPresent() && present.get().version().equals(version.version())) {
            if (savedFactory == null)
                savedFactory = present.get().factory(journal).orElse(null);
            if (savedFactory != null) definition.complete(present);
        } else if (definition.isDone()
                || streamVersion != version.replaces()
                || System.nanoTime() - startNanos > MAX_PENDING_NANOS) {
            replaced = true;
            definition.complete(Optional.empty());
            for (KeyShard shard : shards)
                shard.leave(new HostEvent.ActorExits(shard.life().hosted()));
        }
        return journal.changed(group.definitionStream(), streamVersion);
    }

    private void tend() {
        if (session.runtime().process().isDraining()) shards.forEach(ShardHost::move);
        Optional<Definition> present = definition.getNow(Optional.empty());
        if (present.isEmpty()) return;
        long now = System.nanoTime();
        long idleNanos = TimeUnit.MILLISECONDS.toNanos(present.get().fields().getSleepAfterMillis());
        otherVersions = new ConcurrentHashMap<>();
        makeRoom();
        for (KeyShard shard : shards) {
            shard.tend(now - Math.min(idleNanos, Long.MAX_VALUE / 4));
            for (KeyTurn turn : shard.turns().ask(ShardTurns::unanswered))
                if (now - turn.arrivedNanos() > TICK_NANOS) search(shard, turn);
        }
        if (session.runtime().view().nodes().size() > 1) balance(present.get(), now);
    }

    private void search(KeyShard shard, KeyTurn turn) {
        if (turn.awaited().isEmpty() || !searched.add(turn)) return;
        Threads.virtual("mobula-key-deadlocks").start(() -> {
            try {
                Deadlocks.search(shard, turn);
            } finally {
                searched.remove(turn);
            }
        });
    }

    private void balance(Definition present, long now) {
        Optional<KeyShard> movable = shards.stream()
                .filter(shard -> shard.turns().ask(ShardTurns::unanswered).stream()
                        .allMatch(turn -> now - turn.arrivedNanos() < SHORT_CALL_NANOS))
                .min(Comparator.comparingInt(shard -> shard.turns().ask(ShardTurns::nestedCalls)));
        if (movable.isEmpty() || shards.stream().anyMatch(KeyShard::isLeaving)) return;
        ActorSpec spec = movable.get().life().hosted().spec;
        ClusterView view = session.runtime().view();
        var counts = new TreeMap<ProcessId, Integer>();
        for (ClusterView.Node node : view.nodes())
            if (!view.isLeaving(node.process()) && spec.demand().fitsIn(node.capacity()))
                counts.put(node.process().node(), 0);
        String prefix = group.shardPrefix(present.version());
        int alive = 0;
        for (ActorRecord actor : session.runtime().process().actors().living()) {
            if (!(actor.state() instanceof ActorRecord.Alive(ProcessId at))
                    || !actor.spec().name().startsWith(prefix)
                    || !actor.spec().namespace().equals(spec.namespace())) continue;
            counts.computeIfPresent(at.node(), (_, count) -> count + 1);
            alive++;
        }
        if (alive < present.shards()
                || !balance.shouldMove(session.runtime().self().node(), counts)) return;
        balance.moved(counts);
        move(movable.get());
    }

    private static void move(KeyShard shard) {
        shard.leave(new HostEvent.ActorMoves(shard.life().hosted()));
    }
}
