package io.mobula.run;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.exec.FormField;
import io.mobula.run.exec.JsonChecks;
import io.mobula.run.exec.JsonInput;
import io.mobula.run.exec.JsonShape;
import io.mobula.run.log.Metadata;
import io.mobula.run.log.Registration;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredInterval;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the current versions of workflows, and starts them for callers that lack their classes. */
public record RegisteredWorkflows(RunClient client) {
    /** @param isNew false if a run with the key existed */
    public record Started(String id, boolean isNew) {}

    /**
     * A run that a trigger or a backfill wants.
     *
     * @param json the input, as valid JSON text
     */
    public record CausedRun(String workflow, String key, String json, long scheduledForMillis, StoredCause cause) {}

    /** A registration with the code that belongs to it. */
    public record Entry(Registration registration, RunCommand.Define code) {}

    /** Thrown when a workflow cannot be started or registered. */
    public static final class Refusal extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        private final boolean isUnknown;

        Refusal(String message, boolean isUnknown) {
            super(message);
            this.isUnknown = isUnknown;
        }

        /** Whether the workflow or its version does not exist. Otherwise its program has ended, or a key or name is taken. */
        public boolean isUnknown() {
            return isUnknown;
        }
    }

    /** Also deletes the kept versions. Throws {@link Refusal} if no workflow has this name. */
    public void unregister(String workflow) {
        if (!new VersionStore(client).remove(workflow)) throw unknown(workflow);
    }

    /** Throws {@link Refusal} if no workflow has this name. */
    public Registration require(String workflow) {
        return find(workflow).orElseThrow(() -> unknown(workflow));
    }

    /** Matches the names of the workflows that have these {@linkplain Metadata#selector labels}; without any, all names. */
    public Predicate<String> labelled(List<String> labels) {
        if (labels.isEmpty()) return _ -> true;
        Predicate<Metadata> selector = Metadata.selector(labels);
        Set<String> names = list().stream()
                .filter(one -> selector.test(one.metadata()))
                .map(Registration::workflow)
                .collect(Collectors.toSet());
        return names::contains;
    }

    /** Whether this session has registered the workflow. Reads nothing. */
    public boolean isOwn(String workflow) {
        return client.registered().containsKey(workflow);
    }

    /** The version under which this session has registered the code. Reads nothing. */
    public Optional<Integer> ownVersion(String workflow, RunCommand.Define code) {
        return Optional.ofNullable(client.registered().get(workflow))
                .filter(code::hasCodeOf)
                .flatMap(RunCommand.Define::version);
    }

    public Optional<Registration> find(String workflow) {
        return Registration.current(client.journal(), workflow).value();
    }

    /** Empty unless the registration has a fingerprint between its first and its last record. */
    public Optional<StoredFingerprint> fingerprint(String workflow) {
        List<byte[]> records = client.journal().pageOfBytes(Streams.WORKFLOW.of(workflow), 0);
        if (records.size() < 3) return Optional.empty();
        return Optional.of(StoredFingerprint.load(RecordCodec.read(records.get(1), Value.class), values()));
    }

    /** All registrations, sorted by name. */
    public List<Registration> list() {
        return Registration.all(client.journal());
    }

    /** False if the embedded program that has registered the workflow has ended. */
    public boolean isStartable(Registration registration) {
        return !client.storage().isEmbedded() || client.storage().isOpen(registration.program());
    }

    /**
     * Starts a run, or finds the one with this key. Throws like {@link #checkInput}, and then stores nothing.
     *
     * @param json valid JSON text
     */
    public Started start(String workflow, String json, Optional<String> key) {
        return start(workflow, json, key, StoredSlice.WHOLE);
    }

    /** Starts a run of a part of the graph. If the graph lacks that part, the run fails before its first step. */
    public Started start(String workflow, String json, Optional<String> key, StoredSlice slice) {
        key.ifPresent(RunClient::checkKey);
        Entry entry = read(client.journal(), workflow);
        Registration registration = entry.registration();
        Values values = values();
        while (true) {
            Optional<String> known = key.flatMap(text -> client.findKey(workflow, text));
            if (known.isPresent()) {
                checkSameInput(known.get(), key.get(), json);
                checkSameSlice(known.get(), key.get(), slice);
                return new Started(known.get(), false);
            }
            checkStartable(registration);
            checkInput(entry, json);
            long now = client.now();
            StoredCause cause = slice.addTo(StoredCause.NONE.covering(intervalAt(workflow, now)));
            var start = new RunCommand.Start(
                    values.save(json, "the input of " + workflow),
                    now,
                    registration.inputType(),
                    Optional.empty(),
                    cause.equals(StoredCause.NONE) ? Value.NOTHING : cause.save(values));
            Optional<String> started =
                    client.start(workflow, key.orElse(""), start, entry.code(), registration.program());
            if (started.isPresent()) return new Started(started.get(), true);
        }
    }

    /**
     * Throws {@link IllegalArgumentException}, with the name of the field, if the workflow would refuse this input, and
     * {@link Refusal} if no workflow has the name.
     */
    public void checkInput(String workflow, String json) {
        checkInput(read(client.journal(), workflow), json);
    }

    /** The interval of a run that is started by hand for this time. Empty unless the workflow has schedules that agree. */
    public Optional<StoredInterval> intervalAt(String workflow, long timeMillis) {
        return ScheduledIntervals.PROVIDED.flatMap(
                schedules -> StoredInterval.common(schedules.at(client.journal(), workflow, timeMillis)));
    }

    /** The form that asks for the input. Throws {@link Refusal} if no workflow has the name. */
    public FormField inputForm(String workflow) {
        Entry entry = read(client.journal(), workflow);
        return JsonChecks.load(entry.code().checks(), values())
                .form(JsonChecks.INPUT)
                .orElseGet(() ->
                        FormField.of(entry.registration().takesInput() ? FormField.Type.ANY : FormField.Type.NOTHING));
    }

    /**
     * An input that the user has given in place of those of triggers. If the workflow's input has known fields, it gets
     * the ones that it lacks from the triggers, which would otherwise fall back to their defaults.
     */
    public String completeInput(String workflow, String given, List<String> ofTriggers) {
        String complete = InputFields.complete(given, ofTriggers);
        if (complete.equals(given) || find(workflow).isEmpty())
            return complete; // only the preview of a file asks before it is registered
        return inputForm(workflow).type() == FormField.Type.RECORD ? complete : given;
    }

    /** Like {@link #checkInput(String, String)}, for a registration that was read already. */
    public void checkInput(Entry entry, String json) {

        JsonChecks checks = JsonChecks.load(entry.code().checks(), values());
        if (checks.has(JsonChecks.INPUT)) checks.check(JsonChecks.INPUT, json);
        else if (!entry.registration().takesInput())
            JsonShape.ofInput(Void.class).check(json);
    }

    /**
     * Tries once to start a run, in one transaction with other changes. Empty if nothing has changed, because the key is
     * taken or a version is outdated. Throws {@link Refusal} if the workflow cannot be started.
     *
     * @param otherChanges gets the id of the run
     */
    public Optional<String> tryStart(CausedRun run, Function<String, Transaction> otherChanges) {
        Entry entry = recent(run.workflow());
        Registration registration = entry.registration();
        var start = new RunCommand.Start(
                values().save(run.json(), "the input of " + run.workflow()),
                run.scheduledForMillis(),
                registration.inputType(),
                Optional.empty(),
                run.cause().save(values()));
        return client.tryStart(
                new RunClient.NewRun(run.workflow(), run.key(), start, entry.code(), registration.program()),
                otherChanges);
    }

    /** Starts the workflow's decider, so that its next run begins at once. Throws {@link Refusal} if it cannot start. */
    public void prepare(String workflow) {
        Entry entry = recent(workflow);
        client.requireDecider(entry.registration().program(), entry.code());
    }

    /** Throws {@link Refusal} if the workflow cannot be started. */
    public Registration requireStartable(String workflow) {
        Registration registration = require(workflow);
        checkStartable(registration);
        return registration;
    }

    /** The {@linkplain RunCommand.Define#build build} of the registered code. */
    public Optional<String> build(String workflow) {
        return entry(client.journal(), workflow)
                .map(entry -> entry.code().build(entry.registration().program()));
    }

    /** The registered code. Throws {@link Refusal} if the workflow cannot be started. */
    public Entry latest(String workflow) {
        Entry entry = read(client.journal(), workflow);
        checkStartable(entry.registration());
        return entry;
    }

    /** Like {@link #latest}, with the cheaper read of {@link RecordJournal#monotonic}. */
    public Entry recent(String workflow) {
        Entry entry = read(client.journal().monotonic(), workflow);
        checkStartable(entry.registration());
        return entry;
    }

    private static Entry read(RecordJournal journal, String workflow) {
        return entry(journal, workflow).orElseThrow(() -> unknown(workflow));
    }

    private static Optional<Entry> entry(RecordJournal journal, String workflow) {
        List<byte[]> records = journal.pageOfBytes(Streams.WORKFLOW.of(workflow), 0);
        if (records.isEmpty()) return Optional.empty();
        return Optional.of(new Entry(
                RecordCodec.read(records.getFirst(), Registration.class),
                RecordCodec.read(records.getLast(), RunCommand.Define.class)));
    }

    void checkStartable(Registration registration) {
        if (!isStartable(registration))
            throw new Refusal(
                    "Workflow " + registration.workflow() + " cannot be started: the embedded program that registered"
                            + " it has ended. Start that program again, or register the workflow on a cluster",
                    false);
    }

    private Values values() {
        return new Values(client.storage(), ClassLoader.getPlatformClassLoader());
    }

    /** The input of a run that a program has started cannot be compared without its classes, and counts as the same. */
    public boolean hasInput(String run, String json) {
        return client.store().commands(run).ofType(RunCommand.Start.class).stream()
                .filter(RunCommand.Start::isJson)
                .allMatch(start ->
                        JsonInput.areSame((String) Objects.requireNonNull(values().load(start.input())), json));
    }

    private void checkSameInput(String run, String key, String json) {
        if (!hasInput(run, json))
            throw new Refusal(
                    "Run %s has the key '%s' and another input. Use another key, or delete that run"
                            .formatted(run, PrintableText.of(key)),
                    false);
    }

    private void checkSameSlice(String run, String key, StoredSlice slice) {
        for (RunCommand.Start start : client.store().commands(run).ofType(RunCommand.Start.class)) {
            StoredSlice its = StoredSlice.of(StoredCause.load(start.cause(), values()));
            if (!its.equals(slice))
                throw new Refusal(
                        "Run %s has the key '%s' and another slice: %s. Use another key, or delete that run"
                                .formatted(run, PrintableText.of(key), its),
                        false);
        }
    }

    private static Refusal unknown(String workflow) {
        return new Refusal(
                "No workflow is registered as '" + PrintableText.of(workflow) + "'. `mobula runs workflows` lists those"
                        + " that are. On a cluster, `mobula apply FILE` adds a file; a program adds its own with Workflows.on(mobula).register(workflow)",
                true);
    }
}
