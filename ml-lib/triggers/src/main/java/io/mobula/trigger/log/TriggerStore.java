package io.mobula.trigger.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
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

    static String stream(String name) {
        return Duty.stream(KIND, name);
    }

    private static String standby(TriggerDefinition trigger) {
        return Streams.STANDBY.of(trigger.workflow(), trigger.name());
    }

    /** The stream whose only record is a {@link PendingCause}. */
    public static String waitingCause(String trigger, long number) {
        return Streams.TRIGGER_DATA.of(trigger, "waiting", Long.toString(number));
    }

    /** The stream whose records list the fingerprints of the files that are handled. */
    public static String knownFiles(String trigger) {
        return Streams.TRIGGER_DATA.of(trigger, "files");
    }

    /** The stream that marks a webhook's request as handled. Its header has the time and the key of the run. */
    public static String request(String trigger, String fingerprint) {
        return Streams.TRIGGER_DATA.of(trigger, "request", fingerprint);
    }

    private static String scheduleStart(String trigger) {
        return Streams.TRIGGER_DATA.of(trigger, "since");
    }

    /** When a trigger got its present schedule. Empty if an early release has set it. */
    public Optional<Long> scheduledSinceMillis(String trigger) {
        return journal.find(scheduleStart(trigger)).map(stream -> new RecordReader(stream.header()).number());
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
        return journal.find(stream(name)).map(TriggerStore::read);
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
        return journal.listAll(stream("")).stream().map(TriggerStore::read).toList();
    }

    private static StoredTrigger read(Journal.Stream stream) {
        return TriggerCodec.trigger(stream.header(), stream.version());
    }

    /** Stores a new trigger or replaces its definition. Only events from now on count for a new source. */
    public void set(TriggerDefinition definition, long nowMillis) {
        set(definition, TriggerState.NEW, nowMillis);
    }

    /** @param initial the state if the trigger is new */
    public void set(TriggerDefinition definition, TriggerState initial, long nowMillis) {
        String name = definition.name();
        Transaction change;
        do {
            Optional<StoredTrigger> old = find(name);
            if (old.filter(trigger -> trigger.definition().equals(definition)).isPresent()) return;
            TriggerState state = old.map(StoredTrigger::state).orElse(initial);
            change = new Transaction();
            Object subject = definition.source().subject();
            if (old.filter(trigger -> trigger.definition().source().subject().equals(subject))
                    .isEmpty()) {
                state = state.at(present(definition.source(), nowMillis));
                change.delete(knownFiles(name));
                if (definition.source() instanceof Source.Times)
                    change.setHeader(
                            scheduleStart(name),
                            new RecordWriter().number(nowMillis).toBytes());
                if (definition.source() instanceof Source.Changed changed)
                    SeenVersions.current(changed.assets(), new AssetReader(journal, nowMillis))
                            .write(change, name);
            }
            if (old.isPresent()) change.delete(standby(old.get().definition()));
            if (startsAtOnce(definition.source()))
                change.setHeader(standby(definition), definition.workflow().getBytes(UTF_8));
            long version = old.map(StoredTrigger::version).orElse(Journal.ABSENT);
            new StoredTrigger(definition, state, version).write(change, state.withProblem(""));
        } while (!commit(change));
    }

    /** The times and the ends of runs during a pause are left out afterwards. Files and a single time are not. */
    public void setPaused(String name, boolean paused, long nowMillis) {
        while (true) {
            StoredTrigger trigger = require(name);
            TriggerState state = trigger.state();
            if (state.paused() == paused) return;
            Source source = trigger.definition().source();
            boolean catchesUp = source instanceof Source.NewFiles || source instanceof Source.Once;
            if (!paused && !catchesUp) state = state.at(present(source, nowMillis));
            if (update(trigger, state.withPaused(paused))) return;
        }
    }

    /** Whether the workflow's program keeps a process, so that a run need not wait for one. */
    private static boolean startsAtOnce(Source source) {
        return source instanceof Source.Webhook || (source instanceof Source.NewFiles files && !files.isInS3());
    }

    private long present(Source source, long nowMillis) {
        if (source instanceof Source.Once(Instant time)) return time.toEpochMilli() - 1;
        return source instanceof Source.RunEnds ? new RunFeed(journal).present() : nowMillis;
    }

    /** Removes a trigger with its waiting causes, and returns whether it existed. */
    public boolean remove(String name) {
        while (true) {
            Optional<StoredTrigger> trigger = find(name);
            if (trigger.isEmpty()) return false;
            List<String> data = journal.listAll(Streams.TRIGGER_DATA.of(name, "")).stream()
                    .map(Journal.Stream::name)
                    .toList();
            var change = new Transaction().expect(stream(name), trigger.get().version());
            if (!commit(change.delete(stream(name)).delete(standby(trigger.get().definition())))) continue;
            delete(data, () -> new Transaction().expect(stream(name), Journal.ABSENT));
            return true;
        }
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
        return new RunStore(journal).commit(change).isPresent();
    }
}
