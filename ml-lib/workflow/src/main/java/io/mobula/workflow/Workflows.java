package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.CheckReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.StaticState;
import io.mobula.api.spi.ThisProgram;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.StoredWorkflow;
import io.mobula.run.UnsavedRuns;
import io.mobula.run.VersionStore;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.exec.JsonCheck;
import io.mobula.run.exec.JsonChecks;
import io.mobula.run.exec.JsonInput;
import io.mobula.run.exec.JsonShape;
import io.mobula.run.exec.KeepsDecimals;
import io.mobula.run.exec.LoadedDefinition;
import io.mobula.run.log.Registration;
import io.mobula.run.log.Retention;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunCopy;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.StoredFileSteps;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.record.DryStart;
import io.mobula.workflow.internal.Durations;
import io.mobula.workflow.internal.PoolUses;
import io.mobula.workflow.internal.SignalWait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and finds the runs of a cluster or, in an embedded program, of the user's Mobula folder.
 *
 * {@snippet :
 * Run<Report> run = Workflows.on(mobula).startOnce("2026-03-01", nightly, params);
 * Report report = run.result();
 * }
 *
 * <p>On a cluster a run continues without the program that started it. In an embedded program it stops with the program,
 * and continues when a program calls {@link #startOnce} or {@link #find(Workflow, String)} for it.
 *
 * <p>Thread safety: any thread.
 */
public final class Workflows {
    private static final int MAX_SOURCE_CHARS = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(Workflows.class);

    private final RunClient client;
    private final RunTimes times;
    private final StoredSlice slice;

    Workflows(RunClient client, Optional<Instant> scheduledFor) {
        this(client, new RunTimes(scheduledFor, Optional.empty(), Optional.empty()), StoredSlice.WHOLE);
    }

    private Workflows(RunClient client, RunTimes times, StoredSlice slice) {
        this.slice = slice;
        this.client = client;
        this.times = times;
    }

    public static Workflows on(Mobula mobula) {
        return new Workflows(RunClient.of(mobula, WorkflowLoader.INSTANCE), Optional.empty());
    }

    /**
     * Sets the time that new runs stand for, such as the day whose data they process. Workflows read it with
     * {@code w.scheduledFor()}; it does not delay them. Default: the time of the start.
     */
    @CheckReturnValue
    public Workflows scheduledFor(Instant time) {
        return new Workflows(client, times.at(time, Optional.empty()), slice);
    }

    /** Like {@link #scheduledFor(Instant)}. Workflows read the zone with {@code w.cause().zone()}. */
    @CheckReturnValue
    public Workflows scheduledFor(ZonedDateTime time) {
        return new Workflows(client, times.at(time.toInstant(), Optional.of(time.getZone())), slice);
    }

    /**
     * Sets the value of {@code w.interval()} in new runs. Default: the last interval of the workflow's schedule that is
     * complete at the run's time. A workflow in Java has that default only in a program that has registered it.
     *
     * <p>A paused schedule counts too. If the workflow has several schedules, they must agree on the interval.
     */
    @CheckReturnValue
    public Workflows interval(RunInterval interval) {
        return new Workflows(client, times.covering(interval), slice);
    }

    /**
     * New runs execute only this part of their graph. Their result is null if the step that gives it is left out.
     *
     * <p>Failure: a start throws {@code IllegalArgumentException} if the graph lacks a step or an asset of the slice.
     */
    @CheckReturnValue
    public Workflows slice(Slice part) {
        return new Workflows(client, times, part.stored);
    }

    /**
     * Starts a new run. Returns when the run, its code and all values that it captures are on disk.
     *
     * <p>Failure: {@code ValueException} if the input or a captured value cannot travel or is too large;
     * {@code IllegalArgumentException} if the input does not fit a workflow from a file. There is no run then.
     */
    @CanIgnoreReturnValue
    public <I extends @Nullable Object, O extends @Nullable Object> Run<O> start(Workflow<I, O> workflow, I input) {
        checkInput(workflow, input);
        return run(
                workflow,
                client.start(workflow.name(), "", startCommand(workflow, input), define(workflow))
                        .orElseThrow());
    }

    /**
     * Returns the workflow's run with this key, in whatever state it is, or starts it if there is none.
     *
     * <p>Failure: {@code RUN_KEY_TAKEN} if that run has another input or slice.
     */
    @CanIgnoreReturnValue
    public <I extends @Nullable Object, O extends @Nullable Object> Run<O> startOnce(
            String key, Workflow<I, O> workflow, I input) {
        RunClient.checkKey(key);
        RunCommand.Start start = startCommand(workflow, input);
        while (true) {
            Optional<String> known = client.findKey(workflow.name(), key);
            if (known.isPresent()) {
                RunCommand.Start stored = client.store().commands(known.get()).start();
                if (!stored.input().equals(start.input()) && !hasInput(workflow, stored, input))
                    throw new WorkflowException(
                            WorkflowException.Code.RUN_KEY_TAKEN,
                            "Run %s has the key '%s' and another input. Use another key, or delete that run"
                                    .formatted(known.get(), PrintableText.of(key)));
                StoredSlice its = StoredSlice.of(StoredCause.load(stored.cause(), values(workflow)));
                if (!its.equals(slice))
                    throw new WorkflowException(
                            WorkflowException.Code.RUN_KEY_TAKEN,
                            "Run %s has the key '%s' and another slice: %s. Use another key, or delete that run"
                                    .formatted(known.get(), PrintableText.of(key), its));
                return run(workflow, known.get()).continued();
            }
            checkInput(workflow, input);
            Optional<String> started = client.start(workflow.name(), key, start, define(workflow));
            if (started.isPresent()) return run(workflow, started.get());
        }
    }

    private boolean hasInput(Workflow<?, ?> workflow, RunCommand.Start start, @Nullable Object input) {
        Values values = values(workflow);
        Object stored = values.load(start.input());
        if (!start.isJson()) return Objects.deepEquals(stored, input);
        try {
            String json = (String) Objects.requireNonNull(stored);
            return Objects.deepEquals(
                    JsonInput.of(start.inputType(), values.classes()).convert(json), input);
        } catch (IllegalArgumentException misfit) {
            return false;
        }
    }

    /**
     * Stores the workflow and this program's code under the workflow's name. Then {@code mobula runs start}, the control
     * API and the dashboard can start it with an input in JSON. It becomes the current {@linkplain #versions
     * version}, with a new number unless a kept version has the same contents.
     *
     * <p>On a cluster the registration outlives the program. Embedded, it works while this program runs.
     *
     * <p>Failure: {@code IllegalArgumentException} if the type of the input is unknown, because the workflow was
     * defined without a class and is not in a static field of the class that defines it; also if a named
     * {@linkplain #register(Workflow, String) source} owns the name.
     */
    public void register(Workflow<?, ?> workflow) {
        register(workflow, Optional.empty());
    }

    /**
     * Like {@link #register(Workflow)}, for a source such as a team or a repository. The source then owns the name: other
     * programs and files cannot replace the workflow.
     *
     * <p>Failure: {@code IllegalArgumentException} if another source owns the name.
     */
    public void register(Workflow<?, ?> workflow, String source) {
        if (source.isBlank() || source.length() > MAX_SOURCE_CHARS)
            throw new IllegalArgumentException("A source needs 1 to " + MAX_SOURCE_CHARS + " characters");
        register(workflow, Optional.of(source));
    }

    private void register(Workflow<?, ?> workflow, Optional<String> source) {
        if (DryStart.isOn()) {
            endDryStartIfChanged(workflow);
            return;
        }
        JsonInput input = JsonInput.of(workflow.inputType());
        if (workflow.function() instanceof KeepsDecimals) input = input.keepingDecimals();
        JsonCheck check = workflow.parsed()
                .map(LoadedDefinition.Parsed::inputCheck)
                .orElseGet(() -> JsonShape.ofInput(workflow.inputType()));
        String example =
                workflow.function() instanceof LoadedDefinition loaded ? loaded.exampleInput() : input.example();
        Values values = values(workflow);
        var contents = VersionContents.of(workflow, client.storage());
        var version =
                new Registration.Version(1, client.now(), contents.hash(workflow, values), contents.metadata(), source);
        var registration = new Registration(
                workflow.name(),
                client.storage().program(),
                client.now(),
                input.typeName(),
                example,
                Registration.AssetCode.of(workflow.program().assetCode()),
                contents.zone(),
                Optional.of(version));
        Value fingerprint = contents.fingerprint().stored().save(values, "the fingerprint of " + workflow);
        new VersionStore(client)
                .register(new StoredWorkflow(
                        registration,
                        define(workflow, Optional.of(check)),
                        fingerprint,
                        contents.saveFiles(values),
                        workflow.program().recipesWithFacts(values)));
    }

    /** The answer has the lines of {@code mobula plan}. */
    private void endDryStartIfChanged(Workflow<?, ?> workflow) {
        WorkflowVersions versions = versions(workflow.name());
        var lines = new ArrayList<>(versions.plan(workflow));
        if (lines.isEmpty()) return;
        lines.addAll(versions.staleAfter(workflow, Optional.empty()));
        lines.replaceAll(line -> "  " + line);
        lines.addFirst("Registering workflow " + workflow.name() + " would change:");
        throw DryStart.end(lines);
    }

    /** The versions that were registered under this name. */
    public WorkflowVersions versions(String name) {
        return new WorkflowVersions(client, name);
    }

    /** The version that is registered under this name. Empty if none is, or if its registration has no fingerprint. */
    public Optional<Fingerprint> registered(String name) {
        return new RegisteredWorkflows(client).fingerprint(name).map(Fingerprint::of);
    }

    /** Finds a run of this workflow. A {@linkplain Run#retry retry} through the result uses this program's code. */
    public <O extends @Nullable Object> Optional<Run<O>> find(Workflow<?, O> workflow, String id) {
        return client.store()
                .find(id)
                .filter(run -> run.summary().identity().workflow().equals(workflow.name()))
                .map(_ -> run(workflow, id).continued());
    }

    /** Finds a run without its workflow. A {@linkplain Run#retry retry} through the result uses the run's own code. */
    public Optional<Run<?>> find(String id) {
        var values = new Values(client.storage(), ThisProgram.loader(Run.class));
        return client.store().find(id).map(_ -> new Run<>(client, id, values, Optional.empty()));
    }

    /**
     * Replays a run with this workflow's code, and tells whether they fit. The code between steps runs in this process.
     * No body runs, and the run does not change.
     *
     * <p>Items of a map that are nested too deep to be saved are not compared.
     *
     * <p>Failure: {@code RUN_UNKNOWN} if the workflow has no such run.
     */
    public Comparison compare(Workflow<?, ?> workflow, String id) {
        return RunComparer.compare(client, workflow, run(workflow, id).copy(), values(workflow));
    }

    /**
     * Like {@link #compare(Workflow, String)}, for an {@linkplain Run#export exported} run. Its values are decoded, so
     * use only files that you trust.
     *
     * <p>Failure: {@code UncheckedIOException} if the file cannot be read; {@code IllegalStateException} if the code
     * between steps reads a value that was too large for the file.
     */
    public Comparison compare(Workflow<?, ?> workflow, Path exported) {
        try {
            return RunComparer.compare(client, workflow, RunCopy.read(exported), values(workflow));
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not read a run from " + exported + ": " + failure, failure);
        }
    }

    /**
     * Moves a run that has not ended to this workflow's code, unless that {@linkplain #compare(Workflow, String) differs}
     * from the run. The run keeps its results, signals and timers.
     *
     * <p>Failure: {@code STEP_CODE_CHANGED} if the code differs; {@code RUN_IN_OTHER_STATE} if the run has ended, has a
     * running task or holds a slot of a pool. The run then continues with its own code.
     */
    @CanIgnoreReturnValue
    public Comparison upgrade(Workflow<?, ?> workflow, String id) {
        return new RunUpgrade(
                        client, id, () -> define(workflow), client.storage().decider(), () -> compare(workflow, id))
                .apply();
    }

    /** Like {@link #upgrade(Workflow, String)}, to the {@linkplain #register registered} code. On a cluster this program does not need its classes. */
    @CanIgnoreReturnValue
    public Comparison upgrade(String id) {
        return RunUpgrade.toRegistered(client, id).apply();
    }

    /** All runs, the newest first. */
    public List<RunStatus> list() {
        return client.store().list().stream()
                .map(RunStore.Stored::summary)
                .filter(run -> !UnsavedRuns.isUnsaved(run))
                .sorted(Comparator.comparing(
                                RunSummary::identity,
                                Comparator.comparingLong(RunSummary.Identity::startedMillis)
                                        .thenComparingLong(RunSummary.Identity::number))
                        .reversed())
                .map(run -> RunStatus.of(run, client))
                .toList();
    }

    /** The pools whose slots a live run holds or waits for, sorted by name. Reads the journals of all live runs. */
    public List<PoolStatus> pools() {
        return PoolUses.all(client);
    }

    /**
     * Sets how long ended runs are kept, and how much room they may take together, for all programs. Default: 30 days
     * and 10 GiB. No run is deleted for its size during its first day.
     */
    public void keep(Duration age, Bytes size) {
        var retention = new Retention(Durations.check("The age of runs", age), size.count());
        retention.write(client.journal());
        retention.apply(client.store(), client.store().list(), client.now());
    }

    /**
     * Sets how many ends and deletions of runs the project's feed keeps, from 500 to 1,000,000. Default: 50,000. Each takes
     * about 400 bytes in the heap of every control node. Triggers, deadlines and notifications know the earlier ends of
     * deleted and retried runs only from this feed.
     */
    public void keepEvents(int count) {
        new RunFeed(client.store().journal()).keep(count);
    }

    private static void checkInput(Workflow<?, ?> workflow, @Nullable Object input) {
        workflow.parsed().ifPresent(file -> file.checkInput(input));
    }

    private RunCommand.Start startCommand(Workflow<?, ?> workflow, @Nullable Object input) {
        if (!slice.isWhole()) {
            var _ = workflow.program().plan(slice);
        }
        long timeMillis = times.scheduledFor().map(Instant::toEpochMilli).orElseGet(client::now);
        StoredCause cause = slice.addTo(times.cause(workflow, timeMillis, client));
        return new RunCommand.Start(
                values(workflow).save(input, "the input of " + workflow),
                timeMillis,
                "",
                Optional.empty(),
                cause.equals(StoredCause.NONE) ? Value.NOTHING : cause.save(values(workflow)));
    }

    /** Only a file is compared with the journal, so that a program starts its runs without a further read. */
    private RunCommand.Define define(Workflow<?, ?> workflow) {
        RunCommand.Define code = define(workflow, Optional.empty());
        var registered = new RegisteredWorkflows(client);
        if (!(workflow.function() instanceof LoadedDefinition))
            return code.withVersion(registered.ownVersion(workflow.name(), code));
        return code.withVersion(registered
                .find(workflow.name())
                .flatMap(Registration::version)
                .filter(current -> current.hash()
                        .equals(VersionContents.of(workflow, client.storage()).hash(workflow, values(workflow))))
                .map(Registration.Version::number));
    }

    private RunCommand.Define define(Workflow<?, ?> workflow, Optional<JsonCheck> inputCheck) {
        var checks = new ArrayList<JsonChecks.Named>();
        inputCheck.ifPresent(check -> checks.add(new JsonChecks.Named(JsonChecks.INPUT, JsonCheck.toText(check))));
        if (workflow.function() instanceof LoadedDefinition loaded)
            checks.add(new JsonChecks.Named(JsonChecks.FILE, PrintableText.of(loaded.main())));
        for (Signal<?> signal : workflow.program().signals())
            checks.add(new JsonChecks.Named(signal.name(), SignalWait.check(signal)));
        if (Body.isBody(workflow.function())) {
            client.storage().checkStatics("Workflow " + workflow.name(), workflow.function());
            var _ = StaticState.warnSoon(Body.of(workflow.function()), LOG::warn);
        }
        Values values = values(workflow);
        return client.define(
                        workflow.owner(),
                        values.save(workflow, "the definition of " + workflow),
                        workflow.graph().save(values))
                .withChecks(new JsonChecks(checks).save(values))
                .withFileSteps(new StoredFileSteps(workflow.program().fileSteps()).save(values));
    }

    private <O extends @Nullable Object> Run<O> run(Workflow<?, O> workflow, String id) {
        return new Run<>(client, id, values(workflow), Optional.of(() -> define(workflow)));
    }

    private Values values(Workflow<?, ?> workflow) {
        return new Values(client.storage(), workflow.owner().getClassLoader());
    }
}
