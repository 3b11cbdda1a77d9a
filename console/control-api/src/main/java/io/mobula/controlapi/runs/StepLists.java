package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Texts;
import io.mobula.controlapi.runs.IndexedStep.Attempt;
import io.mobula.controlapi.runs.StepSnapshot.Row;
import io.mobula.run.log.Commands;
import io.mobula.run.log.Failure;
import io.mobula.run.log.FileStep;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepPaths;
import io.mobula.run.view.StepView;
import io.mobula.run.view.StepView.State;
import io.mobula.workflow.Graph;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Answers the requests for the steps of one run.
 *
 * @param run the steps in the requested form
 */
record StepLists(RunReader reader, StepSnapshot recorded, StepForm form, StepSnapshot run) {
    private static final int MOST_INPUTS = 20;
    /** The failures of this many of a step's latest attempts are read from the journal. */
    private static final int MOST_FAILURES = 20;

    record StepJson(
            String path,
            String name,
            String kind,
            Optional<String> fileKind,
            String state,
            Optional<String> answer,
            Optional<String> mark,
            int attempts,
            OptionalInt attemptLimit,
            Instant startedAt,
            Instant since,
            long durationMillis,
            Optional<String> node,
            Optional<String> note,
            Optional<String> error,
            Optional<Instant> dueAt,
            OptionalLong resultBytes) {}

    record AttemptJson(
            int number,
            int retry,
            Optional<Integer> version,
            Instant queuedAt,
            Optional<Instant> runningAt,
            Optional<Instant> endedAt,
            Optional<String> node,
            Optional<String> codeHash,
            Optional<UsageJson> usage,
            Optional<FailureJson> failure) {}

    record UsageJson(Map<String, Double> reserved, long cpuMillis, long allocatedBytes) {}

    record Details(
            StepJson step,
            List<AttemptJson> attempts,
            List<StepJson> inputs,
            int inputCount,
            Optional<Poll.Json> poll) {}

    static StepLists of(RunReader reader, String id, StepForm form) {
        StepSnapshot recorded = reader.steps(id);
        return new StepLists(reader, recorded, form, reader.inForm(recorded, form));
    }

    Page<StepJson> list(ApiRequest request) {
        Set<State> states = EnumSet.allOf(State.class);
        List<String> wanted = request.queries("state");
        if (!wanted.isEmpty()) states.removeIf(state -> !wanted.contains(Texts.word(state)));
        String name = request.query("name").orElse("");
        String text = request.query("text").orElse("").toLowerCase(Locale.ROOT);
        if (wanted.isEmpty() && name.isEmpty() && text.isEmpty())
            return Page.of(run.rows(), request.paging()).map(this::json);
        var found = new ArrayList<Row>();
        for (Row row : run.rows())
            if (states.contains(row.view().state())
                    && StepPaths.isWithin(row.step().name(), name)
                    && (text.isEmpty() || mentions(row.view(), text))) found.add(row);
        return Page.of(found, request.paging()).map(this::json);
    }

    private static boolean mentions(StepView step, String text) {
        return step.path().toLowerCase(Locale.ROOT).contains(text)
                || step.note().toLowerCase(Locale.ROOT).contains(text);
    }

    Progress progress() {
        Optional<FailureJson> first = Progress.firstFailed(recorded)
                .flatMap(row -> failure(row.step().attempts().getLast()));
        return Progress.of(
                run,
                reader.approvals()::count,
                this::json,
                first,
                reader.client().now());
    }

    Details details(String path) {
        Row row = run.find(path).or(() -> recorded.find(path)).orElseThrow(() -> RunReader.unknownStep(id(), path));
        List<Attempt> attempts = row.step().attempts();
        Commands commands = reader.store().commands(id());
        var listed = new ArrayList<AttemptJson>();
        for (int i = 0; i < attempts.size(); i++)
            listed.add(json(
                    attempts.get(i),
                    commands,
                    i >= attempts.size() - MOST_FAILURES ? failure(attempts.get(i)) : Optional.empty()));
        List<Row> inputs = inputs(row);
        return new Details(
                json(row),
                listed,
                inputs.stream().limit(MOST_INPUTS).map(this::json).toList(),
                inputs.size(),
                row.poll().map(this::json));
    }

    /** The steps that this one depends on. Within a map they are those of the same item. */
    private List<Row> inputs(Row row) {
        Set<String> sources = sources(row.step().name(), reader.handle(id()).graph());
        var inputs = new ArrayList<Row>();
        for (String source : sources) {
            String scope = sharedScope(row.view().path(), source);
            for (Row other : run.rows())
                if (StepPaths.isWithin(other.step().name(), source)
                        && other.view().path().startsWith(scope)) inputs.add(other);
        }
        return inputs;
    }

    /** The first steps within a map also read its items, which come from a source that no step within it names. */
    private static Set<String> sources(String name, Graph graph) {
        var sources = new LinkedHashSet<String>();
        for (Graph.Node node : graph.nodes()) if (node.path().equals(name)) sources.addAll(node.after());
        for (Graph.Node map : graph.nodes()) {
            if (map.kind() != Graph.Kind.MAP || !StepPaths.isWithin(name, map.path())) continue;
            if (sources.stream().anyMatch(source -> StepPaths.isWithin(source, map.path()))) continue;
            var ofItems = new LinkedHashSet<>(map.after());
            for (Graph.Node inner : graph.nodes())
                if (inner.path().startsWith(map.path() + "/")) inner.after().forEach(ofItems::remove);
            sources.addAll(ofItems);
        }
        return sources;
    }

    /** The start of the path, with its numbers, as far as the name has the same steps around it. */
    private static String sharedScope(String path, String name) {
        int end = 0;
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1))
            if (name.startsWith(StepPaths.label(path.substring(0, slash + 1)))) end = slash + 1;
        return path.substring(0, end);
    }

    private Optional<FailureJson> failure(Attempt attempt) {
        if (!attempt.failed()) return Optional.empty();
        return reader.end(id(), attempt).map(end -> FailureJson.of(inForm(((RunEvent.Failed) end).failure())));
    }

    /** In the folded form, an expired time limit is the failure of its step. */
    private Failure inForm(Failure failure) {
        return form == StepForm.FOLDED && StepPaths.isLimit(failure.step())
                ? new Failure(StepPaths.owner(failure.step()), failure.reason(), failure.message())
                : failure;
    }

    private Poll.Json json(Poll poll) {
        return new Poll.Json(
                poll.workflow(), poll.checks(), poll.lastCheck().flatMap(check -> reader.lastOutput(id(), check)));
    }

    private StepJson json(Row row) {
        StepView step = row.view();
        StepHistory history = row.step().history();
        long end =
                step.state().hasEnded() ? step.sinceMillis() : reader.client().now();
        return new StepJson(
                step.path(),
                row.step().name(),
                Texts.word(history.kind()),
                Optional.ofNullable(
                                reader.fileSteps(run.summary()).get(row.step().name()))
                        .map(FileStep::kind),
                Texts.word(step.state()),
                reader.approvals().answer(row),
                row.mark(),
                step.attempts(),
                row.step().attemptLimit(),
                Instant.ofEpochMilli(step.startedMillis()),
                Instant.ofEpochMilli(step.sinceMillis()),
                Math.max(0, end - step.startedMillis()),
                Texts.unlessEmpty(history.node()),
                Texts.unlessEmpty(step.note()),
                row.error(),
                row.dueAt(),
                row.resultBytes());
    }

    private static AttemptJson json(Attempt attempt, Commands commands, Optional<FailureJson> failure) {
        RunEvent.Began began = attempt.began();
        return new AttemptJson(
                began.attempt(),
                began.generation(),
                commands.versionOf(began),
                Instant.ofEpochMilli(began.atMillis()),
                time(attempt.runningMillis()),
                time(attempt.endedMillis()),
                Texts.unlessEmpty(attempt.node()),
                began.step().kind().runsOnHost()
                        ? Optional.of(HexFormat.of().toHexDigits(began.step().codeHash()))
                        : Optional.empty(),
                attempt.usage().map(used -> new UsageJson(used.reserved(), used.cpuMillis(), used.allocatedBytes())),
                failure);
    }

    private static Optional<Instant> time(long millis) {
        return millis == IndexedStep.NEVER ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    private String id() {
        return run.summary().id();
    }
}
