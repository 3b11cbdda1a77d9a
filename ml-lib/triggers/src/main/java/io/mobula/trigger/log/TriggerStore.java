package io.mobula.trigger.log;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.Standby;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import io.mobula.trigger.TriggerException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads, stores and removes triggers, and names the streams of their data. Methods block. */
public record TriggerStore(RecordJournal journal) {
    private static final Pattern TIMED_KEY = Pattern.compile("[^@]+@([0-9]{4}-[-0-9T:.]+Z)(?:~[0-9]+)?");

    public static final String KIND = "trigger";

    private static final int DELETES_PER_COMMIT = 5_000;

    /** When a trigger got its present schedule. */
    @StoredRecord(62)
    record ScheduleStart(@Field(1) long sinceMillis) {}

    static String stream(String name) {
        return Duty.stream(KIND, name);
    }

    private static String standby(TriggerDefinition trigger) {
        return Streams.STANDBY.of(trigger.workflow(), trigger.name());
    }

    /** The stream of one of the {@link WaitingCauses}. */
    public static String waitingCause(String trigger, long number) {
        return Streams.TRIGGER_DATA.of(trigger, "waiting", Long.toString(number));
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

    /** When a trigger got its present schedule. Empty if an early release has set it. */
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
        Matcher parts = TIMED_KEY.matcher(key);
        try {
            return parts.matches() ? Optional.of(Instant.parse(parts.group(1))) : Optional.empty();
        } catch (DateTimeException usersKey) {
            return Optional.empty();
        }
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
            Object subject = definition.source().subject();
            if (old.filter(trigger -> trigger.source().subject().equals(subject))
                    .isEmpty()) {
                state = state.at(present(definition.source(), nowMillis));
                beginSource(change, definition, nowMillis);
            }
            old.ifPresent(trigger -> change.delete(standby(trigger)));
            if (startsAtOnce(definition.source()))
                RecordJournal.setHeader(change, standby(definition), new Standby(definition.workflow()));
            return header.replace(change, new TriggerHeader(definition, state.withProblem("")));
        });
    }

    /** Replaces the data by which the trigger tells new events from old ones. */
    private void beginSource(Transaction change, TriggerDefinition trigger, long nowMillis) {
        String name = trigger.name();
        change.delete(knownFiles(name));
        if (trigger.source() instanceof Source.Times)
            RecordJournal.setHeader(change, scheduleStart(name), new ScheduleStart(nowMillis));
        if (trigger.source() instanceof Source.Changed changed)
            SeenVersions.current(changed.assets(), new AssetReader(journal, nowMillis))
                    .write(change, name);
    }

    /** The times and the ends of runs during a pause are left out afterwards. Files and a single time are not. */
    public void setPaused(String name, boolean paused, long nowMillis) {
        journal.transact(change -> {
            StoredTrigger trigger = require(name);
            TriggerState state = trigger.state();
            if (state.paused() == paused) return change;
            Source source = trigger.definition().source();
            boolean catchesUp = source instanceof Source.NewFiles || source instanceof Source.Once;
            if (!paused && !catchesUp) state = state.at(present(source, nowMillis));
            return trigger.write(change, state.withPaused(paused));
        });
    }

    /** Whether the workflow's program keeps a process, so that a run need not wait for one. */
    private static boolean startsAtOnce(Source source) {
        return source instanceof Source.Webhook || (source instanceof Source.NewFiles files && !files.isInS3());
    }

    private Position present(Source source, long nowMillis) {
        if (source instanceof Source.Once(Instant time)) return Position.time(time.toEpochMilli() - 1);
        return source instanceof Source.RunEnds
                ? Position.inFeed(new RunFeed(journal).present())
                : Position.time(nowMillis);
    }

    /** Removes a trigger with its waiting causes, and returns whether it existed. */
    public boolean remove(String name) {
        Optional<List<String>> data = journal.transact(change -> {
            Header<TriggerHeader> header = header(name);
            if (header.value().isEmpty()) return Optional.empty();
            header.delete(change).delete(standby(header.value().get().definition()));
            return Optional.of(journal.listAll(Streams.TRIGGER_DATA.of(name, "")).stream()
                    .map(Journal.Stream::name)
                    .toList());
        });
        data.ifPresent(
                streams -> delete(streams, () -> Header.absent(stream(name)).expect(new Transaction())));
        return data.isPresent();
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
