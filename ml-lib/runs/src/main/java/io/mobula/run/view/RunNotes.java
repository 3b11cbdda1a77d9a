package io.mobula.run.view;

import io.mobula.api.error.ObjectLostException;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RunClient;
import io.mobula.run.SavedName;
import io.mobula.run.UnsavedRuns;
import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Replay;
import io.mobula.run.host.Threads;
import io.mobula.run.log.Commands;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Values;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The notes about a run that need more of its journal than its summary. */
public record RunNotes(RunClient client) {
    /** A note does not read the steps of runs with more records. */
    private static final int MOST_RECORDS = 200;

    private static final int MAX_PAUSED_LOOPS = 5;

    /** How long the answer to a retry waits for the check of the new code. A decider may have to start first. */
    private static final Duration CHECK_LIMIT = Duration.ofSeconds(20);

    private static final long CHECK_PAUSE_MILLIS = 100;

    public String of(RunView run) {
        String id = run.summary().id();
        String note = run.note(client);
        if (run.isOrphaned()) return storedRequest(id) + note;
        if (!note.isEmpty()) return note;
        if (run.state() == RunSummary.State.SUCCEEDED && isShort(id)) return failedSteps(id);
        if (run.state() == RunSummary.State.CANCELLED && isShort(id)) return leftOut(id);
        if (run.state() != RunSummary.State.RUNNING || !isShort(id)) return "";
        List<StepHistory> steps = client.store().stepsInOrder(id);
        return Stream.of(StepKind.SIGNAL, StepKind.POOL)
                .filter(kind -> !awaited(steps, kind).isEmpty())
                .map(kind -> "waits for " + kind.name().toLowerCase(Locale.ROOT) + " "
                        + String.join(", ", awaited(steps, kind)))
                .findFirst()
                .orElse("");
    }

    /** The names of the signals or pools for which these steps wait. */
    static List<String> awaited(List<StepHistory> steps, StepKind kind) {
        return steps.stream()
                .filter(step -> step.last() instanceof RunEvent.Began && step.kind() == kind)
                .map(step -> step.began().step().detail())
                .distinct()
                .toList();
    }

    /** The answer to a stored request. {@code effect} says what a run that is being executed does now. */
    public String confirmation(String id, String effect) {
        String warning = effect.startsWith(JsonSignal.NOT_AWAITED) ? " It " + effect + "." : "";
        return summary(id)
                .filter(client::isOrphaned)
                .map(orphaned -> "The request is stored. Run %s gets it when %s.%s"
                        .formatted(id, RunView.continuation(orphaned, client), warning))
                .orElse("Run " + id + " " + effect + ".");
    }

    /** Names the run's code, on a cluster or if it has been replaced. */
    public Optional<String> code(String id) {
        List<RunCommand.Define> code = client.store().commands(id).ofType(RunCommand.Define.class);
        if (code.isEmpty()) return Optional.empty();
        boolean isReplaced = !code.getFirst().hasCodeOf(code.getLast());
        return summary(id)
                .filter(_ -> isReplaced || !client.storage().isEmbedded())
                .map(run -> "Code: " + code.getLast().build(run.program())
                        + (isReplaced ? ", which has replaced the code with which the run began" : ""));
    }

    /** Names the versions of the workflow that the run has had. Empty if none of its code was registered. */
    public Optional<String> version(String id) {
        List<Optional<Integer>> all = client.store().commands(id).ofType(RunCommand.Define.class).reversed().stream()
                .map(RunCommand.Define::version)
                .distinct()
                .toList();
        if (all.stream().allMatch(Optional::isEmpty)) return Optional.empty();
        List<String> names = all.stream()
                .map(one -> one.map(String::valueOf).orElse("not registered"))
                .toList();
        return Optional.of("Version: " + names.getFirst()
                + (names.size() == 1 ? "" : " (before: " + String.join(", ", names.subList(1, names.size())) + ")"));
    }

    /** Says how often the run was retried, and why the last time. Empty if never, and for runs that programs resume. */
    public Optional<String> retries(String id) {
        List<RunCommand.Restart> all = client.store().commands(id).ownRestarts();
        if (all.isEmpty()
                || summary(id)
                        .filter(run -> AttachedRuns.isAttached(run) || SavedName.isShared(run.identity()))
                        .isPresent()) return Optional.empty();
        List<String> failed =
                all.getLast().causes().stream().filter(path -> !path.isEmpty()).toList();
        String why = "";
        if (!all.getLast().from().isEmpty())
            why = " from " + all.getLast().from().getFirst();
        else if (!failed.isEmpty())
            why = " after the failure of " + failed.getFirst()
                    + (failed.size() > 1 ? " and " + (failed.size() - 1) + " more" : "");
        if (all.size() == 1) return Optional.of("Retried once" + (why.isEmpty() ? "" : "," + why));
        return Optional.of("Retried " + all.size() + " times" + (why.isEmpty() ? "" : ", the last time" + why));
    }

    /** A line for the run of which this one is a replay, and one for each mark. */
    public List<String> interventions(String id) {
        Commands commands = client.store().commands(id);
        var lines = new ArrayList<String>();
        commands.origin()
                .ifPresent(origin -> lines.add("Replay of " + origin.run()
                        + (summary(origin.run()).isEmpty() ? " (deleted)" : "") + " from " + origin.step()));
        for (RunCommand.Mark mark : commands.ofType(RunCommand.Mark.class))
            lines.add("Step " + mark.steps().getFirst()
                    + (mark.steps().size() > 1 ? " and " + (mark.steps().size() - 1) + " more" : "") + " "
                    + mark.detail() + (isTakenBack(id, mark, commands.all()) ? " (taken back by a retry)" : ""));
        return lines;
    }

    private boolean isTakenBack(String id, RunCommand.Mark mark, List<RunCommand> commands) {
        return commands.stream()
                        .skip(commands.indexOf(mark))
                        .anyMatch(later -> later instanceof RunCommand.Restart retry
                                && !retry.from().isEmpty())
                && client.store().stepsInOrder(id).stream()
                        .filter(step -> mark.steps().contains(StepPaths.inFirstAttempt(step.path())))
                        .noneMatch(step -> step.began().step().detail().equals(mark.detail()));
    }

    /** Names the steps whose results a retry has kept, although their code has changed. */
    public Optional<String> changedSteps(String id) {
        if (client.store().commands(id).restarts().isEmpty()) return Optional.empty();
        List<StepHistory> history = client.store().stepsInOrder(id);
        List<String> steps = Replay.changedSteps(history);
        if (steps.isEmpty()) return Optional.empty();
        String options = steps.stream()
                .map(step -> "--from " + repeatable(step, history))
                .distinct()
                .collect(Collectors.joining(" or "));
        return Optional.of(
                steps.size() == 1
                        ? "Step %s has changed, and keeps the result of its earlier version. To run it again, retry with %s"
                                .formatted(steps.getFirst(), options)
                        : "These steps have changed, and keep the results of their earlier versions: %s. To run one again, retry with %s"
                                .formatted(String.join(", ", steps), options));
    }

    /** The step itself, or the map or loop around it: {@code --from} takes no path whose numbers are left out. */
    private static String repeatable(String label, List<StepHistory> history) {
        return StepPaths.withOuterSteps(label).reversed().stream()
                .filter(outer -> history.stream().anyMatch(step -> StepPaths.isWithin(step.path(), outer)))
                .findFirst()
                .orElse(label);
    }

    /** Like {@link #changedSteps}, directly after a retry: it waits until the decider has checked the code. */
    public Optional<String> awaitChangedSteps(String id) {
        int generation = client.store().commands(id).restarts().size();
        long startNanos = System.nanoTime();
        while (true) {
            Optional<RunSummary> live = summary(id).filter(run -> !run.state().hasEnded());
            if (Replay.hasChecked(client.store().stepsInOrder(id), generation)) return changedSteps(id);
            if (live.isEmpty()) return Optional.empty();
            if (client.isOrphaned(live.get()) || System.nanoTime() - startNanos > CHECK_LIMIT.toNanos())
                return Optional.of("Finished steps keep their results, even if their code has changed. "
                        + new RunHints(client, id).runs("show") + " will name such steps");
            Threads.pause(CHECK_PAUSE_MILLIS);
        }
    }

    /** Says what a loop has printed last, if it waits for its next round or was stopped there, as by a timeout. */
    public List<String> pausedLoops(String id) {
        Set<String> loops = client.store().stepsInOrder(id).stream()
                .filter(step -> !step.hasSucceeded())
                .flatMap(step -> StepPaths.pausedLoop(step.path()).stream())
                .limit(MAX_PAUSED_LOOPS)
                .collect(Collectors.toSet());
        if (loops.isEmpty()) return List.of();
        var lastLines = new TreeMap<String, String>();
        client.store().events(id, 0, event -> {
            if (event instanceof RunEvent.Printed printed)
                for (String loop : loops)
                    if (StepPaths.isWithin(printed.path(), loop))
                        printed.text().lines().forEach(line -> lastLines.put(loop, line));
        });
        return lastLines.entrySet().stream()
                .map(last -> "At its last check, step " + last.getKey() + " found: " + last.getValue())
                .toList();
    }

    /** The subject of a mark in the audit log. The step comes last, because the log cuts long subjects. */
    public static String markSubject(String id, String step, String as, String reason) {
        return "%s: %s (%s: %s)".formatted(id, reason, as, step);
    }

    /** Names the trigger or the backfill that has started the run; empty for all other runs. */
    public Optional<String> cause(String id) {
        var values = new Values(client.storage(), ClassLoader.getPlatformClassLoader());
        try {
            return client.store().commands(id).ofType(RunCommand.Start.class).stream()
                    .filter(RunCommand.Start::hasCause)
                    .findFirst()
                    .flatMap(start -> Optional.of(StoredCause.load(start.cause(), values))
                            .filter(cause -> !cause.source().isEmpty())
                            .map(cause -> "Started by " + cause.source() + ", for "
                                    + DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(Instant.ofEpochMilli(
                                                    start.scheduledForMillis())
                                            .truncatedTo(ChronoUnit.SECONDS)
                                            .atZone(ZoneId.of(cause.details().getOrDefault(StoredCause.ZONE, "Z"))))));
        } catch (ObjectLostException lost) {
            return Optional.empty();
        }
    }

    /** Names the start and the end of the run's interval, if it has one. */
    public Optional<String> interval(String id) {
        return new RunFeed(client.journal())
                .start(id)
                .flatMap(start -> StoredCause.of(start, client.storage()).interval())
                .map(its -> "Interval: " + its.start().toOffsetDateTime() + " to "
                        + its.end().toOffsetDateTime());
    }

    /** Says how to read the trials of a saved sweep; empty for all other runs. */
    public Optional<String> sweepPointer(String id) {
        String prefix = "sweep.";
        return summary(id)
                .filter(run -> AttachedRuns.isAttached(run) || SavedName.isShared(run.identity()))
                .filter(run -> run.identity().workflow().startsWith(prefix) && !UnsavedRuns.isUnsaved(run))
                .map(run ->
                        "This is a saved sweep. Read its trials with tuner.find(mobula, \"%s\"%s) in Java, or client.run(\"%s\").trials() in Python."
                                .formatted(
                                        run.identity().workflow().substring(prefix.length()),
                                        AttachedRuns.parent(run).isPresent() ? ", run" : "",
                                        id));
    }

    private String failedSteps(String id) {
        long count = client.store().stepsInOrder(id).stream()
                .flatMap(step -> step.failure().stream())
                .filter(failure -> failure.reason() != Failure.Reason.CANCELLED)
                .count();
        return count == 0 ? "" : count + (count == 1 ? " step failed" : " steps failed");
    }

    private String leftOut(String id) {
        return client.store().stepsInOrder(id).stream()
                .filter(step -> step.began().step().detail().equals(LocalSteps.AFTER_CANCEL))
                .findFirst()
                .map(step -> "step " + step.path() + " was left out: " + LocalSteps.AFTER_CANCEL)
                .orElse("");
    }

    /** The start of a note, if a request waits for the run's next program. */
    private String storedRequest(String id) {
        Commands commands = client.store().commands(id);
        Optional<RunCommand> stop = commands.stop();
        if (stop.isPresent())
            return stop.get() == RunCommand.Control.KILL ? "a kill is stored; " : "a cancel is stored; ";
        if (!isShort(id)) return "";
        var sent = new HashSet<List<String>>();
        for (RunCommand command : commands.all())
            if (command instanceof RunCommand.Send signal) sent.add(List.of(signal.name(), signal.id()));
        var taken = new HashSet<String>();
        client.store().events(id, 0, event -> {
            if (event instanceof RunEvent.SignalTaken signal) taken.add(signal.name() + "#" + signal.number());
        });
        return sent.size() > taken.size() ? "a signal is stored; " : "";
    }

    private boolean isShort(String id) {
        return client.journal()
                .find(Streams.EVENTS.of(id))
                .filter(events -> events.records() <= MOST_RECORDS)
                .isPresent();
    }

    private Optional<RunSummary> summary(String id) {
        return client.store().find(id).map(RunStore.Stored::summary);
    }
}
