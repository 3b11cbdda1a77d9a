package io.mobula.session.keys;

import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyHandles;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.keys.Levels;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.session.ActorRoute;
import io.mobula.session.BlockingWaits;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import io.mobula.session.error.ActorNames;
import io.mobula.session.state.StateStorage;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Asks a shard if its actor lives, and otherwise reads its entries from the journal. */
record RuntimeKeyAdmin(MobulaSession session) implements KeyAdmin {
    private static final Logger LOG = LazyLogger.of(RuntimeKeyAdmin.class);

    /** Longer than a shard may take to move, or to get a new version. */
    private static final Duration MAX_WAIT = ShardOpening.MAX_HANDOVER.multipliedBy(2);

    private static final Duration MAX_SURVEY = Duration.ofSeconds(7);

    RuntimeKeyAdmin {
        session.checkOpen();
    }

    @Override
    public List<Name> names() {
        return storage().journal().listAll(GroupName.DEFINITIONS).stream()
                .map(stream -> GroupName.ofDefinition(stream.name()))
                .map(group -> new Name(group.namespace(), group.name()))
                .sorted(Comparator.comparing(Name::name).thenComparing(Name::namespace))
                .toList();
    }

    @Override
    public Optional<Summary> summary(Name name) {
        return Definition.find(storage().journal(), group(name)).map(this::summary);
    }

    private Summary summary(Definition definition) {
        List<ActorRecord> actors =
                shards(definition).stream().flatMap(Optional::stream).toList();
        List<String> nodes = actors.stream()
                .filter(RuntimeKeyAdmin::isAlive)
                .flatMap(actor -> actor.host().stream())
                .map(session.runtime().view()::nameOf)
                .toList();
        Optional<String> remark = actors.stream()
                .flatMap(actor ->
                        actor.state() instanceof ActorRecord.Waiting waits ? Stream.of(waits.why()) : Stream.empty())
                .findFirst();
        CodeState state = CodeState.RUNNING;
        if (definition.isInOtherProgram(storage())) remark = Optional.of("in another embedded program");
        else if (actors.size() < definition.shards()) state = CodeState.STOPPED;
        else if (nodes.size() < definition.shards()) state = CodeState.WAITING;
        GroupName group = definition.group();
        return new Summary(
                group.namespace(),
                group.name(),
                ActorNames.userClass(definition.fields().getType()),
                state,
                remark,
                nodes.stream().distinct().sorted().toList(),
                storage().journal().listAll(group.shardStreams()).stream()
                        .mapToLong(Journal.Stream::sizeBytes)
                        .sum(),
                definition.fields().getSleepAfterMillis(),
                List.copyOf(definition.fields().getSelectorsList()));
    }

    @Override
    public Stream<String> keys(Name name, String prefix, Optional<String> after) {
        var _ = KeyHandles.checked("The prefix", prefix);
        Definition definition = definition(name);
        // A shard begins its page at this key, which therefore must not come before the prefix.
        String from = after.map(key -> KeyHandles.checked("The key", key))
                .filter(key -> Entry.ORDER.compare(KeyEntries.state(key), KeyEntries.state(prefix)) >= 0)
                .orElse("");
        List<Optional<ActorRecord>> actors = shards(definition);
        var stored = new HashMap<Integer, EntryStore>();
        return KeyPages.sorted(definition.shards(), from, (shard, last) -> {
            var page = new ShardRequest.ListKeys(prefix, last);
            if (actors.get(shard).filter(RuntimeKeyAdmin::isAlive).isPresent())
                return this.<List<String>>send(definition, shard, Levels.QUESTIONS, page)::get;
            return () -> KeyEntries.keys(
                    stored.computeIfAbsent(shard, _ -> stored(definition, shard).read()), page);
        });
    }

    @Override
    public Optional<Key> inspect(Name name, String key) {
        Definition definition = definition(name);
        int shard = shardOf(definition, key);
        if (shard(definition, shard).filter(RuntimeKeyAdmin::isAlive).isPresent())
            return this.<Optional<Key>>send(definition, shard, Levels.QUESTIONS, new ShardRequest.Inspect(key))
                    .get();
        KeyState state = definition.isInOtherProgram(storage()) ? KeyState.UNKNOWN : KeyState.ASLEEP;
        return KeyInspection.of(storage(), definition, stored(definition, shard).read(), key, state, Optional.empty());
    }

    @Override
    public Activity activity(Name name, Optional<String> key) {
        Definition definition = definition(name);
        return Activities.sum(survey(
                definition,
                key,
                new ShardRequest.Report(key),
                store -> new Failures(store).report(key),
                () -> Activities.OF_SILENT_SHARD));
    }

    @Override
    public Map<String, SavedValue> sampleStates(Name name) {
        var states = new TreeMap<String, SavedValue>();
        Optional<Definition> definition = Definition.find(storage().journal(), group(name));
        if (definition.isEmpty()) return states;
        var isComplete = new AtomicBoolean(true);
        for (Map<String, byte[]> ofShard : survey(
                definition.get(), Optional.empty(), new ShardRequest.SampleStates(), StoredStates::sample, () -> {
                    isComplete.set(false);
                    return Map.<String, byte[]>of();
                })) ofShard.forEach((key, state) -> states.put(key, new SavedValue(state, List.of())));
        // No error, because the new version may be the one that repairs them.
        if (!isComplete.get())
            LOG.warn(
                    "Some shards of the {} do not answer, so the new version is not tried on their states",
                    group(name));
        return states;
    }

    /** Asks the shard of the key, or all shards. One that does not answer soon holds up no others. */
    private <R> List<R> survey(
            Definition definition,
            Optional<String> key,
            ShardRequest question,
            Function<EntryStore, R> ofStored,
            Supplier<R> ofSilent) {
        var answers = new ArrayList<CompletableFuture<R>>();
        for (int shard : shardsOf(definition, key)) {
            if (shard(definition, shard).isEmpty()) {
                answers.add(CompletableFuture.completedFuture(
                        ofStored.apply(stored(definition, shard).read())));
            } else {
                ActorRoute route = KeyClient.of(session, definition.group()).route(shard);
                CellRef<R> answer =
                        route.submit(Questions.call(session, Levels.QUESTIONS, question, MAX_SURVEY.toNanos()));
                answers.add(answer.toCompletableFuture().exceptionally(_ -> ofSilent.get()));
            }
        }
        return answers.stream()
                .map(answer -> BlockingWaits.forFuture(answer, "Asking the " + definition.group()))
                .toList();
    }

    private static List<Integer> shardsOf(Definition definition, Optional<String> key) {
        return key.isPresent()
                ? List.of(shardOf(definition, key.get()))
                : IntStream.range(0, definition.shards()).boxed().toList();
    }

    @Override
    public boolean interrupt(Name name, String key) {
        Definition definition = changeable(name);
        int shard = shardOf(definition, key);
        return shard(definition, shard).isPresent()
                && this.<Boolean>send(definition, shard, Levels.QUESTIONS, new ShardRequest.Interrupt(key))
                        .get();
    }

    @Override
    public int repeatFailed(Name name, Selection which) {
        return changeFailed(name, which, new ShardRequest.RepeatFailed(which), _ -> {
            throw new IllegalStateException(
                    "The code of the %s does not run. The next program that defines them repeats all failed sends and timers"
                            .formatted(group(name)));
        });
    }

    @Override
    public int discardFailed(Name name, Selection which) {
        return changeFailed(
                name,
                which,
                new ShardRequest.DiscardFailed(which),
                shard -> shard.change((store, changes) ->
                                new Failures(store).discard(which, System.currentTimeMillis(), changes))
                        .orElse(0));
    }

    private int changeFailed(Name name, Selection which, ShardRequest request, ToIntFunction<StoredShard> ofStored) {
        Definition definition = changeable(name);
        int count = 0;
        for (int shard : shardsOf(definition, which.key()))
            count += shard(definition, shard).isPresent()
                    ? this.<Integer>send(definition, shard, Levels.QUESTIONS, request)
                            .get()
                    : ofStored.applyAsInt(stored(definition, shard));
        return count;
    }

    /** The definition, if no other program uses it. */
    private Definition changeable(Name name) {
        Definition definition = definition(name);
        new KeyDefiner(session, definition.group()).checkNotInUse(definition);
        return definition;
    }

    @Override
    public boolean deleteNow(Name name, String key) {
        var _ = changeable(name);
        // A key that hangs in its first call has no state yet.
        return delete(name, new ShardRequest.DeleteNow(key), Levels.QUESTIONS) || interrupt(name, key);
    }

    @Override
    public boolean delete(Name name, String key) {
        try {
            return delete(name, new ShardRequest.Delete(key), Levels.PROGRAM);
        } catch (TaskTimedOutException busy) {
            throw new IllegalStateException(
                    "The earlier calls of %s have not ended within %d s. Interrupt the key, or delete it with --force"
                            .formatted(group(name).describe(key), MAX_WAIT.toSeconds()),
                    busy);
        }
    }

    private boolean delete(Name name, ShardRequest.InTurn request, int level) {
        while (inspect(name, request.key()).isPresent()) {
            Definition definition = definition(name);
            new KeyDefiner(session, definition.group()).checkNotInUse(definition);
            int shard = shardOf(definition, request.key());
            if (shard(definition, shard).isPresent()) {
                var _ = send(definition, shard, level, request).get();
                return true;
            }
            Optional<Boolean> deleted = stored(definition, shard).change((store, changes) -> {
                KeyEntries.addRemoval(store, request.key(), changes);
                return true;
            });
            if (deleted.isPresent()) return true;
        }
        return false;
    }

    @Override
    public void remove(Name name) {
        new KeyDefiner(session, definition(name).group()).remove();
    }

    private <R extends @Nullable Object> CellRef<R> send(
            Definition definition, int shard, int lane, ShardRequest request) {
        return Questions.send(
                (MobulaSession) session.withDeadline(MAX_WAIT),
                KeyClient.of(session, definition.group()).route(shard),
                lane,
                request);
    }

    private List<Optional<ActorRecord>> shards(Definition definition) {
        return IntStream.range(0, definition.shards())
                .mapToObj(shard -> ShardActors.of(session).find(definition.shardName(shard)))
                .toList()
                .stream()
                .map(found -> BlockingWaits.forFuture(found, "Finding the " + definition.group()))
                .toList();
    }

    private Optional<ActorRecord> shard(Definition definition, int shard) {
        return BlockingWaits.forFuture(
                ShardActors.of(session).find(definition.shardName(shard)), "Finding the " + definition.group());
    }

    private static boolean isAlive(ActorRecord actor) {
        return actor.state() instanceof ActorRecord.Alive;
    }

    private static int shardOf(Definition definition, String key) {
        return GroupName.shardOf(KeyHandles.checked("The key", key), definition.shards());
    }

    private StoredShard stored(Definition definition, int shard) {
        return new StoredShard(storage(), definition, shard);
    }

    private Definition definition(Name name) {
        return Definition.find(storage().journal(), group(name))
                .orElseThrow(() -> new ActorDiedException(
                        ErrorCode.KEYS_NOT_DEFINED,
                        "There are no %s. `mobula keys list` shows the names".formatted(group(name)),
                        null));
    }

    private static GroupName group(Name name) {
        return new GroupName(name.namespace(), KeyHandles.checked("The name of actors by key", name.name()));
    }

    private StateStorage storage() {
        return (StateStorage) session.runtime().runStorage(session.project());
    }
}
