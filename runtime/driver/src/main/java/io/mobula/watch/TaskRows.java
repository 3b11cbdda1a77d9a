package io.mobula.watch;

import io.mobula.core.host.HostCensus;
import io.mobula.core.host.HostCensus.Phase;
import io.mobula.core.host.HostedTask;
import io.mobula.executor.BodyRun;
import io.mobula.process.LocalProcess;
import io.mobula.report.ObjectRow;
import io.mobula.report.Span;
import io.mobula.report.TaskPosition;
import io.mobula.report.TaskRow;
import io.mobula.report.TaskRow.State;
import io.mobula.store.ObjectStore;
import io.mobula.watch.WatchAnswer.Listed;
import io.mobula.wire.ArrivedWork;
import io.mobula.wire.EncodedWork;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Lists the tasks of a node: running ones first, then waiting ones, then ended ones with the latest first. */
final class TaskRows {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final long MICROS_PER_MILLI = 1_000;
    private static final long MICROS_PER_SECOND = 1_000_000;

    /** The readings of both clocks at the same moment. */
    record Now(long nanos, long zeroMicros) {
        static Now read() {
            long nanos = System.nanoTime();
            return new Now(nanos, micros() - nanos / NANOS_PER_MICRO);
        }
    }

    /** @param sinceNanos the time at which the task began to run or arrived; 0 if unknown */
    private record Hosted(HostedTask task, State state, long sinceNanos, TaskPosition position) {
        static Hosted of(HostedTask task, State state) {
            long since = 0;
            if (state.runs() && task.run instanceof BodyRun run) since = run.startNanos();
            else if (task.push.work() instanceof ArrivedWork arrived) since = arrived.arrivedNanos();
            return new Hosted(task, state, since, TaskOrder.hosted(task, state, since));
        }
    }

    private TaskRows() {}

    /** The time of this machine's clock in microseconds since 1970. */
    static long micros() {
        Instant now = Instant.now();
        return now.getEpochSecond() * MICROS_PER_SECOND + now.getNano() / NANOS_PER_MICRO;
    }

    static WatchAnswer.Tasks of(String node, WatchAsk.Tasks ask, LocalProcess process, SpanRing spans) {
        WatchAsk.Filter filter = ask.filter();
        Now now = Now.read();
        int most = Math.min(ask.most(), WatchAsk.MOST);
        var tally = new TaskTally();
        var hosted = new ArrayList<Hosted>();
        for (HostedTask task : process.overdue().list())
            if (count(filter, task, State.STUCK, tally)) hosted.add(Hosted.of(task, State.STUCK));
        HostCensus census = process.reports()
                .census((task, phase) -> count(filter, task, state(phase), tally), most == 0 ? 0 : Integer.MAX_VALUE);
        for (HostCensus.Seen seen : census.seen()) hosted.add(Hosted.of(seen.task(), state(seen.phase())));
        var rows = new ArrayList<Listed>();
        hosted.stream()
                .filter(each -> each.position.isAfter(ask.after()))
                .sorted(Comparator.comparing(Hosted::position))
                .limit(most)
                .forEach(each -> rows.add(new Listed(hosted(node, each, now), each.position)));
        boolean wantsEnded =
                ask.scope() != WatchAsk.Scope.OPEN && filter.state().stream().allMatch(State::hasEnded);
        if (wantsEnded) {
            var jobs = new HashMap<Integer, String>();
            SpanRing.TaskFilter counted = (job, name, ending, isUnlisted) -> filter.shows(isUnlisted)
                    && count(filter, jobs.computeIfAbsent(job, TaskRows::job), name, Endings.state(ending), tally);
            for (SpanRing.Ended task : spans.latestTasks(counted, ask.after(), most - rows.size()))
                rows.add(new Listed(ended(node, task, now), task.position()));
        }
        return new WatchAnswer.Tasks(rows, tally.counts(), List.of());
    }

    private static boolean count(WatchAsk.Filter filter, HostedTask task, State state, TaskTally tally) {
        return filter.shows(isUnlisted(task)) && count(filter, task.push.job().toString(), name(task), state, tally);
    }

    /** Counts the task if it matches the filter, and returns whether it does. */
    private static boolean count(WatchAsk.Filter filter, String job, String name, State state, TaskTally tally) {
        if (!filter.matches(job, name, state)) return false;
        tally.add(job, name, state);
        return true;
    }

    private static TaskRow hosted(String node, Hosted hosted, Now now) {
        HostedTask task = hosted.task;
        return new TaskRow(
                task.push.id().toString(),
                name(task),
                task.push.job().toString(),
                node,
                Optional.ofNullable(task.actor).map(actor -> actor.spec.id().toString()),
                task.push.attempt(),
                hosted.state,
                hosted.sinceNanos == 0 ? Optional.empty() : Optional.of(millis(now.nanos() - hosted.sinceNanos)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static TaskRow ended(String node, SpanRing.Ended task, Now now) {
        Span span = task.span();
        long endMicros = now.zeroMicros() + (span.startNanos() + span.nanos()) / NANOS_PER_MICRO;
        return new TaskRow(
                span.id(),
                span.name(),
                job(span.job()),
                node,
                Optional.empty(),
                span.attempt(),
                Endings.state(span.ending()),
                Optional.of(millis(span.nanos())),
                Optional.of(endMicros / MICROS_PER_MILLI),
                task.error(),
                task.place());
    }

    private static long millis(long nanos) {
        return Math.max(0, nanos / NANOS_PER_MILLI);
    }

    static boolean isUnlisted(HostedTask task) {
        return task.push.work() instanceof EncodedWork work && work.isUnlisted();
    }

    static String name(HostedTask task) {
        return task.push.work() instanceof EncodedWork work ? work.name() : "";
    }

    private static String job(int number) {
        return number < 0 ? "" : "driver-" + number;
    }

    private static State state(Phase phase) {
        return switch (phase) {
            case RUNNING -> State.RUNNING;
            case WAITING -> State.WAITING;
            case FETCHING -> State.FETCHING;
        };
    }

    static List<ObjectRow> objects(String node, List<ObjectStore.Entry> entries) {
        return entries.stream()
                .map(entry -> new ObjectRow(
                        entry.key().ref().object().toString(),
                        entry.sizeBytes(),
                        entry.kind().name(),
                        node,
                        entry.key().ref().owner().toString(),
                        entry.pins()))
                .toList();
    }
}
