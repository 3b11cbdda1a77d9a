package io.mobula.controlapi.progress;

import io.mobula.cli.watch.WatchSource.NodeWork;
import io.mobula.report.JobReport;
import io.mobula.report.JobReport.Cause;
import io.mobula.report.JobReport.Group;
import io.mobula.report.JobReport.OpenMap;
import io.mobula.report.JobReport.Ran;
import io.mobula.report.JobReport.Submitted;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.TaskBar;
import io.mobula.report.TaskCount;
import io.mobula.report.TaskRow.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The sums of all reports on a job.
 *
 * @param groups the largest first
 * @param fromMillis the beginning of the job's first work
 * @param toMillis the end of its last work, or the time up to which all its processes have reported
 */
public record JobFigures(
        List<NodeWork> nodes,
        List<Group> groups,
        List<Cause> errors,
        List<Slow> slowest,
        List<OpenMap> maps,
        long fromMillis,
        long toMillis) {
    /** The processes report once a second, each at another moment. */
    private static final long REPORT_DELAY_MILLIS = 1_000;

    private static final long RECENT_MILLIS = 15_000;

    public record Slow(String node, TaskBar task) {}

    private record Heard(String node, JobReport report) {}

    public static JobFigures of(List<NodeWork> nodes) {
        var groups = new TreeMap<String, Group>();
        var errors = new TreeMap<String, Cause>();
        var slowest = new ArrayList<Slow>();
        var maps = new ArrayList<OpenMap>();
        for (Heard heard : newestReports(nodes)) {
            heard.report.groups().forEach(group -> groups.merge(group.name(), group, Group::plus));
            heard.report.errors().forEach(cause -> errors.merge(cause.key(), cause, Cause::plus));
            heard.report.slowest().forEach(task -> slowest.add(new Slow(heard.node, task)));
            maps.addAll(heard.report.maps());
        }
        boolean isAtWork = groups.values().stream().anyMatch(JobFigures::isAtWork);
        List<LoadSlice> all = slices(nodes);
        List<LoadSlice> active = all.stream()
                .filter(slice -> slice.load().busy()
                                + slice.load().waiting()
                                + slice.load().submitted()
                        > 0)
                .toList();
        long from = active.stream().mapToLong(LoadSlice::fromMillis).min().orElse(0);
        long to = active.isEmpty()
                ? 0
                : (isAtWork ? all : active)
                        .stream().mapToLong(LoadSlice::toMillis).max().orElseThrow();
        return new JobFigures(
                nodes,
                sorted(
                        groups.values(),
                        Comparator.comparingLong(group -> -group.submitted().total())),
                Cause.mainRows(errors.values()),
                sorted(slowest, Comparator.comparing(Slow::task, TaskBar.SLOWEST_FIRST)),
                maps,
                from,
                isAtWork ? Math.max(from, to - REPORT_DELAY_MILLIS) : to);
    }

    private static <T> List<T> sorted(Collection<T> all, Comparator<T> order) {
        return all.stream().sorted(order).toList();
    }

    /** A driver that has changed its home has left an older report there. */
    private static List<Heard> newestReports(List<NodeWork> nodes) {
        var byProcess = new TreeMap<String, Heard>();
        for (NodeWork node : nodes)
            for (JobReport report : node.history().reports())
                byProcess.merge(
                        report.process(),
                        new Heard(node.node(), report),
                        (one, other) -> one.report.number() > other.report.number() ? one : other);
        return List.copyOf(byProcess.values());
    }

    private static List<LoadSlice> slices(List<NodeWork> nodes) {
        return nodes.stream().flatMap(node -> node.history().slices().stream()).toList();
    }

    private static boolean isAtWork(Group group) {
        return group.submitted().open() > 0 || group.ran().running() > 0;
    }

    public List<TaskCount> endedTasks(String job) {
        return groups.stream()
                .flatMap(group -> Stream.of(
                        new TaskCount(
                                job,
                                group.name(),
                                State.FINISHED,
                                group.submitted().finished()),
                        new TaskCount(
                                job,
                                group.name(),
                                State.FAILED,
                                group.submitted().failed()),
                        new TaskCount(
                                job,
                                group.name(),
                                State.CANCELLED,
                                group.submitted().cancelled())))
                .filter(row -> row.count() > 0)
                .toList();
    }

    boolean isAtWork() {
        return groups.stream().anyMatch(JobFigures::isAtWork);
    }

    Submitted submitted() {
        return groups.stream().map(Group::submitted).reduce(Submitted.NONE, Submitted::plus);
    }

    Ran ran() {
        return groups.stream().map(Group::ran).reduce(Ran.NONE, Ran::plus);
    }

    double cpus() {
        return nodes.stream().mapToDouble(NodeWork::cpus).sum();
    }

    long millis() {
        return toMillis - fromMillis;
    }

    /** The beginning of the time that describes the job: the last seconds while it works, and otherwise all of it. */
    long windowMillis() {
        return isAtWork() ? Math.max(fromMillis, toMillis - RECENT_MILLIS) : fromMillis;
    }

    /** The mean load of all nodes. */
    Load load(long from, long to) {
        return LoadSlice.mean(slices(nodes), from, to).load();
    }

    Load load() {
        return load(windowMillis(), toMillis);
    }
}
