package io.mobula.watch;

import io.mobula.core.owner.PendingCensus;
import io.mobula.process.LocalProcess;
import io.mobula.report.TaskCount;
import io.mobula.report.TaskPosition;
import io.mobula.report.TaskRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the tasks that wait in the process that submitted them. */
public final class PendingRows {
    private PendingRows() {}

    /** Whether the answer to this question can include such tasks. */
    public static boolean areWanted(WatchAsk.Tasks ask) {
        return ask.scope() != WatchAsk.Scope.HOSTED
                && ask.filter().state().stream()
                        .allMatch(wanted ->
                                Stream.of(PendingCensus.Phase.values()).anyMatch(phase -> state(phase) == wanted));
    }

    public static WatchAnswer.Tasks of(WatchAsk.Tasks ask, LocalProcess process) {
        TaskPosition own = TaskOrder.pending(process.self());
        TaskPosition after = ask.after();
        boolean isWithin = after.section() == own.section() && after.major() == own.major();
        var census = new PendingCensus(new PendingCensus.Question(
                group -> ask.filter().matches(group.job().toString(), group.name(), state(group.phase())),
                ask.filter().name().isPresent(),
                isWithin ? after.minor() : 0,
                isWithin || own.isAfter(after) ? Math.min(ask.most(), WatchAsk.MOST) : 0,
                ask.filter().skipsUnlisted()));
        if (areWanted(ask)) process.reports().countPending(census);
        var counts = new ArrayList<TaskCount>();
        census.counts()
                .forEach((group, count) ->
                        counts.add(new TaskCount(group.job().toString(), group.name(), state(group.phase()), count)));
        return new WatchAnswer.Tasks(
                census.seen().stream()
                        .map(task -> new WatchAnswer.Listed(
                                row(task), new TaskPosition(own.section(), own.major(), task.number())))
                        .toList(),
                counts,
                List.of());
    }

    private static TaskRow row(PendingCensus.Seen task) {
        PendingCensus.Group group = task.group();
        return new TaskRow(
                task.id().toString(),
                group.name(),
                group.job().toString(),
                "",
                Optional.empty(),
                task.attempt(),
                state(group.phase()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static TaskRow.State state(PendingCensus.Phase phase) {
        return switch (phase) {
            case BLOCKED -> TaskRow.State.BLOCKED;
            case QUEUED -> TaskRow.State.QUEUED;
            case DELAYED -> TaskRow.State.DELAYED;
        };
    }
}
