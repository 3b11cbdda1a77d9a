package io.mobula.session.keys;

import io.mobula.api.ActorBuilder;
import io.mobula.api.ActorHandle;
import io.mobula.api.Fn;
import io.mobula.api.KeyOptions;
import io.mobula.api.Restorable;
import io.mobula.api.error.CodeException;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyHandles;
import io.mobula.api.spi.NamedBody;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.ShardRequest;
import io.mobula.api.spi.Transaction;
import io.mobula.core.keys.Levels;
import io.mobula.entries.proto.KeyDefinitionProto;
import io.mobula.session.ActorRoute;
import io.mobula.session.BlockingWaits;
import io.mobula.session.MobulaSession;
import io.mobula.session.error.ActorNames;
import io.mobula.session.state.StateStorage;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Writes and removes definitions. A new version gets its shards before the journal names it (KEY-7). */
final class KeyDefiner {
    /** The keys of one name use at most this many nodes. */
    private static final int SHARDS = 32;

    /** A call is given up after it has lost this many lives of its shard, because it may be the cause. */
    private static final int MAX_RETRIES = 20;

    private final MobulaSession session;
    private final GroupName group;
    private final RunStorage storage;
    private final ShardActors actors;

    KeyDefiner(MobulaSession session, GroupName group) {
        this.session = session;
        this.group = group;
        this.storage = session.runtime().runStorage(session.project());
        this.actors = ShardActors.of(session);
    }

    void define(Class<?> type, KeyOptions options, Fn<String, ?> factory) {
        Class<?> made = Body.of(factory).answerType();
        if (!type.isAssignableFrom(made) && !made.isInterface() && !made.isAssignableFrom(type))
            throw new IllegalArgumentException("The factory of the %s makes a %s, which is not a %s"
                    .formatted(group, made.getName(), type.getName()));
        Object code = options.migration().isPresent()
                ? new KeyHandles.Migrating(factory, options.migration().get())
                : factory;
        SavedValue saved = storage.save(code, "the factory of the " + group);
        var wanted = KeyDefinitionProto.newBuilder()
                .setType(ActorNames.storedType(type.isAssignableFrom(made) ? made : type, Body.of(factory)))
                .setProgram(storage.program())
                .setSleepAfterMillis(TimeUnit.MILLISECONDS.convert(options.sleepAfter()))
                .setSavesPickles(factory instanceof NamedBody named && named.savesPickles())
                .addAllSelectors(options.selectors());
        options.callTimeout().ifPresent(limit -> wanted.setCallTimeoutNanos(TimeUnit.NANOSECONDS.convert(limit)));
        if (options.maxAttempts() != KeyOptions.DEFAULT.maxAttempts()) wanted.setMaxAttempts(options.maxAttempts());
        for (SavedValue.File file : saved.files())
            wanted.addFactoryFilesBuilder().setSha256(file.sha256()).setSizeBytes(file.sizeBytes());
        while (true) {
            Optional<Definition> present = Definition.find(storage.journal(), group);
            present.ifPresent(this::checkNotInUse);
            wanted.setShards(present.map(Definition::shards).orElse(SHARDS));
            if (present.isPresent() && runs(present.get(), wanted, saved)) return;
            if (present.isPresent() && options.checksStates()) tryOnStates(made, options);
            if (replace(present, wanted.clone(), saved)) return;
        }
    }

    /** Reads a sample of the stored states in this program. No key wakes for it, so it has no side effects (KEY-15). */
    private void tryOnStates(Class<?> made, KeyOptions options) {
        Class<?> actor = Restorable.class.isAssignableFrom(made) ? made : Restorable.class;
        var states = new StoredStates(session, ((StateStorage) storage).programClasses(), actor, options.migration());
        var name = new KeyAdmin.Name(group.namespace(), group.name());
        new RuntimeKeyAdmin(session).sampleStates(name).forEach((key, state) -> {
            try {
                var _ = states.read(state);
            } catch (CodeException changed) {
                throw new CodeException(
                        changed.code(),
                        "This version was not defined, because it cannot read the saved state of %s. %s. Or convert the state with KeyOptions.migrateState, or accept failing keys with withoutStateCheck()"
                                .formatted(group.describe(key), changed.detail()),
                        changed);
            }
        });
    }

    void checkNotInUse(Definition present) {
        if (present.isInOtherProgram(storage))
            throw new IllegalStateException(
                    "Another embedded program uses the %s. End it, choose another name, or connect both programs to a cluster"
                            .formatted(group));
    }

    private boolean runs(Definition present, KeyDefinitionProto.Builder wanted, SavedValue factory) {
        var same = present.fields().toBuilder().clearVersion().clearEarlierVersion();
        same.setSavesPickles(wanted.getSavesPickles()); // follows from the factory, but an earlier definition lacks it
        if (!same.build().equals(wanted.build())
                || !present.factory(storage.journal()).equals(Optional.of(factory))) return false;
        return forEachShard(present.shards(), shard -> actors.find(present.shardName(shard))).stream()
                .allMatch(Optional::isPresent);
    }

    /** Returns false if another program has changed the definition first. */
    private boolean replace(Optional<Definition> present, KeyDefinitionProto.Builder fields, SavedValue factory) {
        fields.setVersion(HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()));
        present.ifPresent(earlier -> fields.setEarlierVersion(earlier.version()));
        long replaces = Definition.streamVersion(present);
        var started = new ConcurrentLinkedQueue<ActorHandle<ShardRequest.Shard>>();
        try {
            startShards(fields.build(), replaces, started);
        } catch (RuntimeException failure) {
            started.forEach(ActorHandle::kill);
            throw failure;
        }
        // After a failure the outcome is unknown. The shards then end by themselves if the journal does not name them.
        if (!write(Definition.replacing(replaces, group, fields.build(), factory))) {
            started.forEach(ActorHandle::kill);
            return false;
        }
        present.ifPresent(earlier -> endShards(earlier, ShardOpening.MAX_HANDOVER));
        return true;
    }

    private void startShards(KeyDefinitionProto fields, long replaces, Queue<ActorHandle<ShardRequest.Shard>> started) {
        ActorBuilder options = session.withNamespace(ActorRoute.NAMESPACE)
                .actor()
                .detached()
                .maxRestarts(-1)
                .maxRetries(MAX_RETRIES);
        for (int level = 1; level <= Levels.MAX; level++) options = options.concurrencyGroup("level " + level, 1);
        for (String selector : fields.getSelectorsList()) options = options.where(selector);
        ActorBuilder shards = options;
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Threads.virtual("mobula-shard-start").factory())) {
            var _ = forEachShard(
                    fields.getShards(),
                    shard -> CompletableFuture.supplyAsync(
                            () -> started.add(shards.name(group.shardPrefix(fields.getVersion()) + shard)
                                    .start(new ShardRequest.Start(
                                            group.namespace(), group.name(), fields.getVersion(), replaces, shard))),
                            threads));
        }
        session.getAll(started.stream()
                .map(shard -> shard.call(new ShardRequest.Ping()))
                .toList());
    }

    void remove() {
        while (true) {
            Optional<Definition> present = Definition.find(storage.journal(), group);
            if (present.isEmpty()) return;
            checkNotInUse(present.get());
            if (!write(present.get().removal())) continue;
            endShards(present.get(), Duration.ZERO);
            return;
        }
    }

    private boolean write(Transaction transaction) {
        return BlockingWaits.forFuture(storage.journal().write(transaction), "Changing the " + group)
                .isPresent();
    }

    /** Callers wait for the end of their shard, and one without a node cannot end by itself. */
    private void endShards(Definition earlier, Duration patience) {
        var _ = forEachShard(earlier.shards(), shard -> actors.end(earlier.shardName(shard), patience));
    }

    private <T> List<T> forEachShard(int shards, IntFunction<CompletableFuture<T>> begin) {
        return IntStream.range(0, shards).mapToObj(begin).toList().stream()
                .map(future -> BlockingWaits.forFuture(future, "Changing the " + group))
                .toList();
    }
}
