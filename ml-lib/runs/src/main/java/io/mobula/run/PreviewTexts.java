package io.mobula.run;

import io.mobula.run.exec.PreviewNotes;
import io.mobula.run.exec.StepDifference;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunHistory;
import io.mobula.run.log.ShortText;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.view.StepView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Says for each step of a {@link RunPreview} whether it would run, and why. */
final class PreviewTexts {
    private static final String IF_REACHED = "run if it is reached";
    private static final Set<StepKind> SHOWN = Set.of(StepKind.TASK, StepKind.SLEEP, StepKind.SIGNAL);
    private static final int MAX_NAMED_ITEMS = 3;

    /**
     * The run that is asked about.
     *
     * @param from the steps that a retry or a replay names
     * @param whyFirst the reason to run a step that the run has not recorded
     */
    record Request(List<String> from, String whyFirst) {}

    private final DryRun.Outcome outcome;
    private final PreviewNotes notes;
    private final Request request;
    private final Function<PreviewNotes.SavedWork, List<String>> savedWork;
    /** The recorded steps, in the order of their starts. */
    private final Map<String, StepHistory> before = new LinkedHashMap<>();
    /** The kind of each node of the graph; empty for plain code. */
    private final Map<String, String> graph = new LinkedHashMap<>();

    /** @param outline a line for each node of the graph, which begins with its path and its kind */
    PreviewTexts(
            DryRun.Outcome outcome,
            RunHistory history,
            Request request,
            String outline,
            Function<PreviewNotes.SavedWork, List<String>> savedWork) {
        this.outcome = outcome;
        this.notes = outcome.notes();
        this.request = request;
        this.savedWork = savedWork;
        history.steps().stream()
                .sorted(Comparator.comparingLong(StepHistory::firstMillis))
                .forEach(step -> before.put(step.path(), step));
        outline.lines().map(line -> line.split("\t", 0)).forEach(node -> graph.put(node[0], node[1]));
    }

    List<String> lines(String subject) {
        Optional<Failure> stop = outcome.findings().stop();
        if (stop.isPresent())
            return List.of(subject + " would stop"
                    + (stop.get().reason() == Failure.Reason.CODE_CHANGED ? " with STEP_CODE_CHANGED" : "")
                    + ", and run nothing: " + stop.get().describe());
        var lines = new ArrayList<>(List.of(subject + " would:"));
        group(actions())
                .values()
                .forEach(byAction -> byAction.forEach((action, paths) -> {
                    lines.add("  " + ShortText.firstOf(paths, MAX_NAMED_ITEMS) + ": " + action);
                    for (String path : paths)
                        notes.task(path)
                                .filter(task -> task.cache() != PreviewNotes.Cache.HIT)
                                .flatMap(PreviewNotes.Due::work)
                                .ifPresent(work -> savedWork.apply(work).forEach(line -> lines.add("    " + line)));
                }));
        switch (outcome.ending().orElse(null)) {
            case Ending.Succeeded _ -> lines.add("It would succeed, and no task would run.");
            case Ending.Failed(Failure failure, var _) -> lines.add("It would fail: " + failure.describe());
            case null -> {
                if (graph.isEmpty()) lines.add("Further steps depend on the results of those that run.");
            }
        }
        return lines;
    }

    /** The action for each path. */
    private Map<String, String> actions() {
        var actions = new LinkedHashMap<String, String>();
        for (DryRun.Match match : outcome.reached()) {
            StepHistory step = match.recorded();
            if (isShown(step)) actions.put(step.path(), step.hasEnded() ? keep(match) : run(step.path()));
        }
        for (String path : outcome.added())
            if (StepPaths.isCondition(path) && !isCached(path))
                actions.put(StepPaths.owner(path), "run if its condition holds");
            else if (!isOfEngine(path) || path.endsWith(StepPaths.undo(""))) actions.put(path, run(path));
        notes.leftOut().forEach((path, why) -> actions.put(path, "leave out: " + why));
        if (outcome.ending().isEmpty()) addUnreached(actions);
        return actions;
    }

    /** The dry run has stopped before these steps, at one that runs. */
    private void addUnreached(Map<String, String> actions) {
        for (StepHistory step : before.values())
            if (isShown(step) && isInCode(step.path()) && !isLeftOut(step.path()))
                actions.putIfAbsent(step.path(), IF_REACHED);
        Set<String> named = actions.keySet().stream()
                .flatMap(path -> StepPaths.withOuterSteps(StepPaths.label(path)).stream())
                .collect(Collectors.toSet());
        notes.waitingItems().filter(item -> !before.containsKey(item)).forEach(item -> actions.put(item, IF_REACHED));
        graph.forEach((path, kind) -> {
            boolean isWork = kind.equals("WORKFLOW")
                    || SHOWN.stream().anyMatch(shown -> shown.name().equals(kind));
            if (isWork && !named.contains(path) && !isLeftOut(path)) actions.put(path, IF_REACHED);
        });
    }

    private boolean isInCode(String path) {
        String label = StepPaths.label(path);
        return graph.isEmpty()
                || graph.containsKey(label)
                || StepPaths.withOuterSteps(label).stream().anyMatch(outer -> "WORKFLOW".equals(graph.get(outer)));
    }

    private boolean isLeftOut(String path) {
        return StepPaths.withOuterSteps(path).stream().anyMatch(notes.leftOut()::containsKey);
    }

    private static boolean isShown(StepHistory step) {
        return SHOWN.contains(step.kind()) && !isOfEngine(step.path());
    }

    private static boolean isOfEngine(String path) {
        return path.lastIndexOf('!') > path.lastIndexOf('/');
    }

    private boolean isCached(String path) {
        return notes.task(path)
                .filter(task -> task.cache() == PreviewNotes.Cache.HIT)
                .isPresent();
    }

    private static String keep(DryRun.Match match) {
        StepHistory step = match.recorded();
        return (step.hasSucceeded() ? "keep its result" : "keep its failure")
                + match.change().map(change -> ", although " + change).orElse("");
    }

    private String run(String path) {
        Optional<PreviewNotes.Due> task = notes.task(path);
        if (task.filter(due -> !due.isCertain()).isPresent()) return IF_REACHED;
        Optional<StepHistory> old =
                Optional.ofNullable(before.get(path)).filter(step -> step.kind() != StepKind.SKIPPED);
        String why = old.map(this::whyAgain).orElse(request.whyFirst)
                + old.flatMap(step -> task.flatMap(due -> change(step, due)))
                        .map(change -> "; " + change)
                        .orElse("");
        return switch (task.map(PreviewNotes.Due::cache).orElse(PreviewNotes.Cache.UNUSED)) {
            case UNUSED -> "run: " + why;
            case HIT -> {
                List<String> unseen = task.orElseThrow().unseen();
                yield "take its result from the cache"
                        + (unseen.isEmpty() ? "" : "; Mobula cannot see " + StoredFingerprint.sentence(unseen));
            }
            case MISS ->
                "run: " + why + "; "
                        + StepView.missNote(task.flatMap(PreviewNotes.Due::miss).orElseThrow());
            case UNKNOWN -> "run unless it is cached: " + why;
        };
    }

    private String whyAgain(StepHistory step) {
        if (!step.hasEnded()) return "it has not finished";
        if (step.failure().isPresent())
            return step.failure().get().reason() == Failure.Reason.CANCELLED ? "it was cancelled" : "it has failed";
        if (request.from.stream().anyMatch(named -> StepPaths.isWithin(step.path(), named))) return "you ask for it";
        StepHistory undo = before.get(StepPaths.undo(step.path()));
        return undo != null && undo.hasSucceeded() ? "it was undone" : "it comes after a step that runs again";
    }

    private static Optional<String> change(StepHistory recorded, PreviewNotes.Due now) {
        return new StepDifference(recorded.began().step(), now.identity()).ofBody(now::names);
    }

    /** For each step without its numbers, the paths for each action. Steps have the order of the graph, or of their starts. */
    private Map<String, Map<String, List<String>>> group(Map<String, String> actions) {
        var groups = new LinkedHashMap<String, Map<String, List<String>>>();
        for (Set<String> paths : List.of(graph.keySet(), before.keySet(), notes.paths()))
            for (String path : paths) groups.computeIfAbsent(StepPaths.label(path), _ -> new LinkedHashMap<>());
        actions.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .forEach(path -> groups.computeIfAbsent(StepPaths.label(path), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(actions.getOrDefault(path, ""), _ -> new ArrayList<>())
                        .add(path));
        return groups;
    }
}
