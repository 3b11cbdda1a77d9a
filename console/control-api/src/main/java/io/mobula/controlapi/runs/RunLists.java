package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Texts;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.log.Commands;
import io.mobula.run.log.Ending;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Streams;
import io.mobula.run.view.RunHints;
import io.mobula.run.view.RunNotes;
import io.mobula.run.view.RunView;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Answers one request for runs without their steps. */
final class RunLists {
    private static final int MOST_WORKFLOWS = 1_000;
    /** A list reads the steps of this many running runs, to say what they wait for. */
    private static final int MOST_EXAMINED_RUNS = 100;
    /** A list does not begin to index a run with more events than this. */
    private static final long MOST_EXAMINED_BYTES = 64 << 10;

    record RunJson(
            String id,
            String kind,
            String workflow,
            Optional<Integer> version,
            Optional<String> key,
            Optional<OffsetDateTime> date,
            Optional<RunCauses.Starter> startedBy,
            Optional<String> error,
            Optional<String> parent,
            String state,
            Instant startedAt,
            Instant since,
            long durationMillis,
            Optional<String> note) {}

    record Details(
            RunJson run,
            boolean hasSweep,
            int retries,
            Optional<Instant> scheduledFor,
            Optional<String> definedIn,
            Optional<String> build,
            Optional<String> registeredBuild,
            Optional<FailureJson> failure,
            List<String> actions,
            Optional<Origin> replayOf,
            List<Mark> marks) {}

    record Origin(String run, String from, int copiedExecutions, boolean exists) {}

    record Mark(List<String> steps, String as, String reason, Instant time) {}

    record Counts(int total, Map<String, Integer> states, List<WorkflowCount> workflows) {}

    record WorkflowCount(String name, int runs) {}

    private final RunReader reader;
    /** Whether the runs of a program, or the children of a run, have stopped with it. Asked once in each request. */
    private final Map<String, Boolean> orphaned = new HashMap<>();

    private int examined;

    RunLists(RunReader reader) {
        this.reader = reader;
    }

    Page<RunJson> list(ApiRequest request) {
        return list(request, request.query("kind").orElse(""), request.queries("label"), DayRange.of(request));
    }

    Page<RunJson> list(ApiRequest request, String kind) {
        return list(request, kind, List.of(), Optional.empty());
    }

    private Page<RunJson> list(ApiRequest request, String kind, List<String> labels, Optional<DayRange> days) {
        Set<State> states = EnumSet.allOf(State.class);
        List<String> wanted = request.queries("state");
        if (!wanted.isEmpty()) states.removeIf(state -> !wanted.contains(Texts.word(state)));
        String workflow = request.query("workflow").orElse("");
        Optional<String> parent = request.query("parent");
        String text = request.query("text").orElse("").toLowerCase(Locale.ROOT);
        Predicate<String> labelled = new RegisteredWorkflows(reader.client()).labelled(labels);
        Predicate<RunSummary> isOfKind = ofKind(kind);
        var found = new ArrayList<RunSummary>();
        for (RunIndex.Row row : reader.all()) {
            RunSummary run = row.summary();
            if ((workflow.isEmpty() || run.identity().workflow().equals(workflow))
                    && labelled.test(run.identity().workflow())
                    && isOfKind.test(run)
                    && (parent.isEmpty() || starter(run, kind).equals(parent))
                    && (text.isEmpty() || row.words().contains(text))
                    && (wanted.isEmpty() || states.contains(view(run).state()))
                    && (days.isEmpty() || days.get().contains(row, reader.causes()))) found.add(run);
        }
        return Page.of(found, request.paging()).map(this::listed);
    }

    /** A workflow whose only step is a sweep also counts as a sweep, because its run has the trials. */
    private Predicate<RunSummary> ofKind(String kind) {
        var withTrials = new HashSet<String>();
        if (kind.equals("sweep"))
            reader.store().journal().forEach(Streams.PROGRESS.of(), log -> withTrials.add(Streams.lastPart(log)));
        return run -> kind.isEmpty()
                || kind(run).equals(kind)
                || (!withTrials.isEmpty() && AttachedRuns.isOfWorkflow(run) && withTrials.contains(run.id()));
    }

    /** The run whose step has started an item of a list of this kind. */
    private static Optional<String> starter(RunSummary run, String kind) {
        return kind.equals("sweep") && AttachedRuns.isOfWorkflow(run)
                ? Optional.of(run.id())
                : AttachedRuns.parent(run);
    }

    Counts counts(ApiRequest request) {
        Predicate<RunSummary> isOfKind = ofKind(request.query("kind").orElse(""));
        var states = new EnumMap<State, Integer>(State.class);
        var workflows = new LinkedHashMap<String, Integer>();
        for (RunIndex.Row row : reader.all()) {
            if (!isOfKind.test(row.summary())) continue;
            states.merge(view(row.summary()).state(), 1, Integer::sum);
            workflows.merge(row.summary().identity().workflow(), 1, Integer::sum);
        }
        return new Counts(
                states.values().stream().mapToInt(count -> count).sum(),
                Texts.byWord(states),
                workflows.entrySet().stream()
                        .limit(MOST_WORKFLOWS)
                        .map(entry -> new WorkflowCount(entry.getKey(), entry.getValue()))
                        .toList());
    }

    Map<String, Integer> countsOfAllStates() {
        var states = new EnumMap<State, Integer>(State.class);
        for (State state : State.values()) states.put(state, 0);
        for (RunIndex.Row row : reader.all()) states.merge(view(row.summary()).state(), 1, Integer::sum);
        return Texts.byWord(states);
    }

    Details details(String id) {
        RunView run = reader.run(id);
        RunSummary summary = run.summary();
        Commands commands = reader.store().commands(id);
        boolean hasBuild =
                !AttachedRuns.isAttached(summary) && !reader.client().storage().isEmbedded();
        String note = run.isOrphaned() ? new RunNotes(reader.client()).of(run) : run.note(reader.client());
        Optional<Ending> ending =
                summary.state() == State.FAILED ? reader.store().ending(id) : Optional.empty();
        int retries = commands.ownRestarts().size();
        return new Details(
                json(run, note),
                AttachedRuns.hasSweep(reader.store().journal(), summary),
                retries,
                commands.ofType(RunCommand.Start.class).stream()
                        .findFirst()
                        .map(start -> Instant.ofEpochMilli(start.scheduledForMillis())),
                commands.ofType(RunCommand.Define.class).reversed().stream()
                        .findFirst()
                        .map(code -> new RunHints(reader.client(), id).file().orElse(code.ownerClass())),
                hasBuild ? Optional.of(commands.definition().build(summary.program())) : Optional.empty(),
                hasBuild
                        ? new RegisteredWorkflows(reader.client())
                                .build(summary.identity().workflow())
                        : Optional.empty(),
                ending.flatMap(end -> end instanceof Ending.Failed failed
                        ? Optional.of(FailureJson.of(failed.failure()))
                        : Optional.empty()),
                actions(run),
                commands.origin()
                        .map(origin -> new Origin(
                                origin.run(),
                                origin.step(),
                                commands.restarts().size() - retries,
                                reader.store().find(origin.run()).isPresent())),
                commands.ofType(RunCommand.Mark.class).stream()
                        .map(mark -> new Mark(
                                mark.steps(),
                                Texts.word(mark.as()),
                                mark.reason(),
                                Instant.ofEpochMilli(mark.atMillis())))
                        .toList());
    }

    private List<String> actions(RunView run) {
        State state = run.summary().state();
        if (AttachedRuns.isAttached(run.summary())) {
            if (run.state().hasEnded()) return List.of("delete");
            return run.isOrphaned() ? List.of("cancel", "delete") : List.of("cancel");
        }
        if (run.isOrphaned()) return List.of("signal", "cancel", "kill", "delete");
        return switch (state) {
            case RUNNING -> List.of("signal", "pause", "cancel", "kill");
            case PAUSED -> List.of("signal", "resume", "cancel", "kill");
            case CANCELLING -> List.of("kill");
            case SUCCEEDED -> withLatest(run, "retryFrom", "delete");
            case FAILED, CANCELLED -> withLatest(run, "retry", "retryFrom", "delete");
        };
    }

    private List<String> withLatest(RunView run, String... actions) {
        var all = new ArrayList<>(List.of(actions));
        if (reader.handle(run.summary().id()).hasNewerCode()) all.add("retryLatest");
        return all;
    }

    RunView view(RunSummary run) {
        if (run.state().hasEnded()) return new RunView(run, false);
        String owner = AttachedRuns.parent(run)
                .map(parent -> parent + " " + run.state())
                .orElse(run.program());
        return new RunView(
                run, orphaned.computeIfAbsent(owner, _ -> reader.client().isOrphaned(run)));
    }

    RunJson listed(RunSummary summary) {
        RunView run = view(summary);
        String note = run.note(reader.client());
        boolean mayWait = note.isEmpty() && run.state() == State.RUNNING && !AttachedRuns.isAttached(summary);
        return json(
                run,
                mayWait && isCheap(summary.id()) ? Progress.describeWaits(reader.steps(run, StepForm.FOLDED)) : note);
    }

    private boolean isCheap(String id) {
        if (examined++ >= MOST_EXAMINED_RUNS) return false;
        return reader.store()
                .journal()
                .find(Streams.EVENTS.of(id))
                .filter(events -> events.sizeBytes() <= MOST_EXAMINED_BYTES || reader.isIndexed(id))
                .isPresent();
    }

    RunJson json(RunView run, String note) {
        RunSummary summary = run.summary();
        long started = summary.identity().startedMillis();
        long since = run.sinceMillis(reader.store().journal());
        long end = run.state().hasEnded() ? since : reader.client().now();
        return new RunJson(
                summary.id(),
                kind(summary),
                summary.identity().workflow(),
                summary.version(),
                Texts.unlessEmpty(run.key()),
                reader.causes().date(summary),
                reader.causes().starter(summary),
                Texts.unlessEmpty(run.state() == State.FAILED ? reader.errors().of(summary, note) : ""),
                AttachedRuns.parent(summary),
                Texts.word(run.state()),
                Instant.ofEpochMilli(started),
                Instant.ofEpochMilli(since),
                Math.max(0, end - started),
                Texts.unlessEmpty(note));
    }

    /** A workflow may itself be called {@code train.model}, so the name alone does not decide. */
    static String kind(RunSummary run) {
        String name = run.identity().workflow();
        boolean isSweep = name.startsWith("sweep.");
        if (!isSweep && !name.startsWith("train.")) return "workflow";
        if (AttachedRuns.isOfWorkflow(run)) return "workflow";
        return isSweep ? "sweep" : "training";
    }
}
