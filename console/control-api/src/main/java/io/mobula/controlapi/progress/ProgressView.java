package io.mobula.controlapi.progress;

import io.mobula.cli.watch.WatchSource.JobTrace;
import io.mobula.cli.watch.WatchSource.NodeWork;
import io.mobula.report.JobReport;
import io.mobula.report.JobReport.Cause;
import io.mobula.report.JobReport.OpenMap;
import io.mobula.report.JobReport.Ran;
import io.mobula.report.JobReport.Submitted;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.TaskBar;
import io.mobula.report.TaskRow.State;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The schema {@code JobProgress}. Its size does not grow with the number of tasks or nodes. */
public record ProgressView(
        Counts tasks,
        List<Named> names,
        List<OpenMap> maps,
        TimeLeft timeLeft,
        Optional<Limit> limit,
        List<Cause> errors,
        List<Bar> slowest,
        List<Node> nodes,
        int nodeCount,
        List<String> silent) {
    /** The number of latest tasks to ask the nodes for. */
    public static final int BARS = 1_500;

    private static final int MAX_NODES = 24;
    private static final int MAX_SLICES = 160;
    private static final double NANOS_PER_MILLI = 1e6;

    record Counts(long total, long finished, long failed, long cancelled, long running, Optional<Double> meanMillis) {
        /** The hosts report at other moments than the submitter. */
        static Counts of(Submitted tasks, Ran ran) {
            return new Counts(
                    tasks.total(),
                    tasks.finished(),
                    tasks.failed(),
                    tasks.cancelled(),
                    Math.clamp(tasks.open(), 0, ran.running()),
                    ran.ended() == 0
                            ? Optional.empty()
                            : Optional.of((double) ran.endedNanos() / NANOS_PER_MILLI / (double) ran.ended()));
        }
    }

    record Named(String name, Counts tasks) {}

    record Bar(
            String name, String node, State state, double start, double millis, double waitMillis, double moveMillis) {
        static Bar of(String node, TaskBar bar) {
            return new Bar(
                    bar.name(),
                    node,
                    bar.state(),
                    (double) bar.startMicros() / 1_000,
                    (double) bar.nanos() / NANOS_PER_MILLI,
                    (double) bar.waitNanos() / NANOS_PER_MILLI,
                    (double) bar.moveNanos() / NANOS_PER_MILLI);
        }
    }

    record Slice(
            long from,
            long to,
            double computing,
            double waiting,
            double moving,
            Optional<Double> cpuLoad,
            Optional<Long> memoryUsedBytes) {
        static Slice of(LoadSlice slice) {
            Load load = slice.load();
            Optional<Double> measured = Optional.of(load.measured()).filter(share -> share > 0);
            return new Slice(
                    slice.fromMillis(),
                    slice.toMillis(),
                    load.computing(),
                    load.waiting(),
                    load.moving(),
                    measured.map(share -> Math.min(1, load.cpuShare() / share)),
                    measured.map(share -> Math.round(load.memoryBytes() / share)));
        }
    }

    record Node(
            String name, double cpus, long memoryTotalBytes, List<Slice> load, List<Bar> bars, boolean hasAllBars) {}

    public static ProgressView of(JobTrace trace) {
        JobFigures job = JobFigures.of(trace.nodes());
        List<NodeWork> working = trace.nodes().stream()
                .filter(node -> node.cpus() > 0 || ran(node).ended() + ran(node).running() > 0)
                .toList();
        int barsEach = Math.ceilDiv(BARS, Math.max(1, trace.nodes().size()));
        return new ProgressView(
                Counts.of(job.submitted(), job.ran()),
                job.groups().stream()
                        .limit(JobReport.MAX_GROUPS + 1)
                        .map(group -> new Named(group.name(), Counts.of(group.submitted(), group.ran())))
                        .toList(),
                job.maps().stream().limit(JobReport.MAX_ROWS).toList(),
                TimeLeft.of(job),
                trace.silent().isEmpty() ? Limit.of(job) : Optional.empty(),
                job.errors(),
                job.slowest().stream()
                        .limit(JobReport.MAX_ROWS)
                        .map(slow -> Bar.of(slow.node(), slow.task()))
                        .toList(),
                working.stream()
                        .sorted(Comparator.comparingLong(
                                node -> -(ran(node).endedNanos() + ran(node).runningNanos())))
                        .limit(MAX_NODES)
                        .sorted(Comparator.comparing(NodeWork::node))
                        .map(node -> node(node, job, barsEach))
                        .toList(),
                working.size(),
                trace.silent());
    }

    private static Ran ran(NodeWork node) {
        return node.history().reports().stream()
                .flatMap(report -> report.groups().stream())
                .map(JobReport.Group::ran)
                .reduce(Ran.NONE, Ran::plus);
    }

    private static Node node(NodeWork node, JobFigures job, int maxBars) {
        List<Bar> bars = node.bars().stream()
                .sorted(Comparator.comparingLong(TaskBar::endMicros).reversed())
                .limit(maxBars)
                .map(bar -> Bar.of(node.node(), bar))
                .toList();
        long tasks = bars.stream().filter(bar -> bar.state != State.FETCHING).count();
        List<LoadSlice> slices = job.millis() == 0
                ? List.of()
                : LoadSlice.onGrid(node.history().slices(), job.fromMillis(), job.toMillis(), MAX_SLICES);
        return new Node(
                node.node(),
                node.cpus(),
                node.history().memoryTotalBytes(),
                slices.stream().map(Slice::of).toList(),
                bars,
                bars.size() < maxBars && tasks >= ran(node).ended());
    }
}
