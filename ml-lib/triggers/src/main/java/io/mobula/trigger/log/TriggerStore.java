package io.mobula.trigger.log;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RepeatedKey;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.Standby;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import io.mobula.trigger.TriggerException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads, stores and removes triggers, and names the streams of their data. Methods block. */
public record TriggerStore(RecordJournal journal) {
    public static final String KIND = "trigger";

    static final String WAITING = "waiting";

    private static final int DELETES_PER_COMMIT = 5_000;

    /** When a trigger got its present schedule. */
    @StoredRecord(62)
    record ScheduleStart(@Field(1) long sinceMillis) {}

    static String stream(String name) {
        return Duty.stream(KIND, name);
    }

    static String standby(TriggerDefinition trigger) {
        return Streams.STANDBY.of(trigger.workflow(), trigger.name());
    }

    /** The stream of one of the {@link WaitingCauses}. */
    public static String waitingCause(String trigger, long number) {
        return Streams.TRIGGER_DATA.of(trigger, WAITING, Long.toString(number));
    }

    /** The stream whose records list the fingerprints of the files that are handled. */
    public static String knownFiles(String trigger) {
        return Streams.TRIGGER_DATA.of(trigger, "files");
    }

    /** The stream whose header is a {@link HandledRequest}. */
    public static String request(String trigger, String fingerprint) {
        return Streams.TRIGGER_DATA.of(trigger, "request", fingerprint);
    }

    private static String scheduleStart(String trigger) {
        return Streams.TRIGGER_DATA.of(trigger, "since");
    }

    /** When a trigger got its present schedule. Empty if that is not recorded. */
    public Optional<Long> scheduledSinceMillis(String trigger) {
        return journal.header(scheduleStart(trigger), ScheduleStart.class)
                .value()
                .map(ScheduleStart::sinceMillis);
    }

    /** The key of the run for a time of a schedule. Backfills use the same keys. */
    public static String key(String trigger, long timeMillis) {
        return trigger + "@" + Instant.ofEpochMilli(timeMillis);
    }

    /** The time in a {@link #key}, also in that of a repeated run. Empty for any other key. */
    public static Optional<Instant> timeIn(String key) {
        return RepeatedKey.parse(key).time();
    }

    public Optional<StoredTrigger> find(String name) {
        return StoredTrigger.of(header(name));
    }

    public StoredTrigger require(String name) {
        return find(name)
                .orElseThrow(() -> new TriggerException(
                        TriggerException.Code.TRIGGER_UNKNOWN,
                        "There is no trigger '" + PrintableText.of(name) + "'. " + advice(name)));
    }

    /** Where to look for a name that no trigger has. Those of files begin with the name of their workflow. */
    public String advice(String name) {
        return journal.list(stream(""), "").stream()
                .map(Streams::lastPart)
                .filter(other -> other.endsWith("." + name))
                .findFirst()
                .map(other -> "Its whole name may be " + other)
                .orElse("`mobula triggers` lists those that exist");
    }

    /** All triggers, sorted by name. */
    public List<StoredTrigger> list() {
        return journal.headers(stream(""), TriggerHeader.class).stream()
                .flatMap(header -> StoredTrigger.of(header).stream())
                .toList();
    }

    private Header<TriggerHeader> header(String name) {
        return journal.header(stream(name), TriggerHeader.class);
    }

    /** Stores a new trigger or replaces its definition. Only events from now on count for a new source. */
    public void set(TriggerDefinition definition, long nowMillis) {
        set(definition, TriggerState.NEW, nowMillis);
    }

    /** @param initial the state if the trigger is new */
    public void set(TriggerDefinition definition, TriggerState initial, long nowMillis) {
        journal.transact(change -> {
            Header<TriggerHeader> header = header(definition.name());
            Optional<TriggerDefinition> old = header.value().map(TriggerHeader::definition);
            if (old.equals(Optional.of(definition))) return change;
            TriggerState state = header.value().map(TriggerHeader::state).orElse(initial);
            state = state.at(
                    old.isPresent()
                            ? changeSource(change, old.get().source(), definition, state.position(), nowMillis)
                            : beginSource(change, definition, nowMillis));
            old.ifPresent(trigger -> change.delete(standby(trigger)));
            if (startsAtOnce(definition.source()))
                RecordJournal.setHeader(change, standby(definition), new Standby(definition.workflow()));
            return header.replace(change, new TriggerHeader(definition, state.withProblem("")));
        });
    }

    /** Keeps as much of the progress as the new source can use, and returns the new position. */
    private Position changeSource(
            Transaction change, Source old, TriggerDefinition next, Position position, long nowMillis) {
        Source source = next.source();
        if (old.subject().equals(source.subject())) return position;
        if (old instanceof Source.NewFiles before
                && source instanceof Source.NewFiles after
                && before.hasLocationOf(after)) {
            FormerPatterns.add(change, journal, next.name(), new FormerPatterns.Entry(before.glob(), position));
            return Position.time(nowMillis);
        }
        // The deadline follows a schedule that was renamed.
        if (old instanceof Source.Deadline before
                && source instanceof Source.Deadline
                && find(before.schedule()).isEmpty()) return position;
        if (old instanceof Source.Changed before && source instanceof Source.Changed after) {
            SeenVersions.current(after.assets(), new AssetReader(journal, nowMillis))
                    .keeping(before.assets(), SeenVersions.stored(journal, next.name()))
                    .write(change, next.name());
            return position;
        }
        return beginSource(change, next, nowMillis);
    }

    /** Makes all events so far old ones, and returns the position for that. */
    private Position beginSource(Transaction change, TriggerDefinition trigger, long nowMillis) {
        String name = trigger.name();
        change.delete(knownFiles(name)).delete(FormerPatterns.stream(name));
        if (trigger.source() instanceof Source.Times)
            RecordJournal.setHeader(change, scheduleStart(name), new ScheduleStart(nowMillis));
        if (trigger.source() instanceof Source.Changed changed)
            SeenVersions.current(changed.assets(), new AssetReader(journal, nowMillis))
                    .write(change, name);
        return present(trigger.source(), nowMillis);
    }

    /** The times of a schedule during a pause are left out afterwards. Files, ends of runs and a single time are not. */
    public void setPaused(String name, boolean paused, long nowMillis) {
        journal.transact(change -> {
            StoredTrigger trigger = require(name);
            TriggerState state = trigger.state();
            if (state.paused() == paused) return change;
            Source source = trigger.definition().source();
            if (!paused && !collectsEvents(source) && !(source instanceof Source.Once))
                state = state.at(present(source, nowMillis));
            return trigger.write(change, state.withPaused(paused));
        });
    }

    /** Adds the pause of the trigger in this stream to a transaction. Returns false if it is paused already. */
    public static boolean pause(Transaction change, Journal.Stream stream) {
        Optional<StoredTrigger> active = StoredTrigger.of(Header.of(stream, TriggerHeader.class))
                .filter(trigger -> !trigger.state().paused());
        active.ifPresent(trigger -> trigger.write(change, trigger.state().withPaused(true)));
        return active.isPresent();
    }

    private static boolean collectsEvents(Source source) {
        return source instanceof Source.NewFiles || source instanceof Source.RunEnds;
    }

    /** Empties the queue, and gives up the files and the ends of runs that are not handled yet. */
    public void dropWaiting(String name, long nowMillis) {
        journal.transact(change -> {
            StoredTrigger trigger = require(name);
            TriggerState.Waiting queue = trigger.state().waiting();
            for (long number = queue.first(); number < queue.end(); number++) change.delete(waitingCause(name, number));
            TriggerState state = trigger.state().withWaiting(queue.end(), queue.end());
            if (collectsEvents(trigger.definition().source()))
                state = state.at(beginSource(change, trigger.definition(), nowMillis));
            return trigger.write(change, state);
        });
    }

    /** Whether the workflow's program keeps a process, so that a run need not wait for one. */
    static boolean startsAtOnce(Source source) {
        return source instanceof Source.Webhook || (source instanceof Source.NewFiles files && !files.isInS3());
    }

    private Position present(Source source, long nowMillis) {
        if (source instanceof Source.Once(Instant time)) return Position.time(time.toEpochMilli() - 1);
        return source instanceof Source.RunEnds
                ? Position.inFeed(new RunFeed(journal).present())
                : Position.time(nowMillis);
    }

    /**
     * Removes a trigger with its waiting causes, and returns whether it existed.
     *
     * @param check gets the trigger in the state in which it is removed, and may throw
     */
    public boolean remove(String name, Consumer<StoredTrigger> check) {
        boolean existed = journal.transact(change -> {
            StoredTrigger trigger = find(name).orElse(null);
            if (trigger == null) return false;
            check.accept(trigger);
            trigger.header().delete(change).delete(standby(trigger.definition()));
            return true;
        });
        if (existed) deleteData(name);
        return existed;
    }

    /** Deletes the data under a name, as long as no trigger has that name. */
    void deleteData(String name) {
        List<String> streams = journal.listAll(Streams.TRIGGER_DATA.of(name, "")).stream()
                .map(Journal.Stream::name)
                .toList();
        delete(streams, () -> Header.absent(stream(name)).expect(new Transaction()));
    }

    /** Deletes streams in transactions of a limited size, each of which begins with the given conditions. */
    public void delete(List<String> streams, Supplier<Transaction> conditions) {
        for (int from = 0; from < streams.size(); from += DELETES_PER_COMMIT) {
            Transaction part = conditions.get();
            streams.subList(from, Math.min(streams.size(), from + DELETES_PER_COMMIT))
                    .forEach(part::delete);
            commit(part);
        }
    }

    /** Replaces the state. Returns false if the trigger has changed since it was read. */
    @CanIgnoreReturnValue
    public boolean update(StoredTrigger trigger, TriggerState next) {
        return commit(trigger.write(new Transaction(), next));
    }

    /** Returns false if an expected version is outdated. */
    @CanIgnoreReturnValue
    public boolean commit(Transaction change) {
        return journal.commit(change).isPresent();
    }
}
