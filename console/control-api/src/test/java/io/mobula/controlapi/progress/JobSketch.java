package io.mobula.controlapi.progress;

import io.mobula.cli.watch.WatchSource.NodeWork;
import io.mobula.report.JobHistory;
import io.mobula.report.JobReport;
import io.mobula.report.JobReport.Group;
import io.mobula.report.JobReport.OpenMap;
import io.mobula.report.JobReport.Ran;
import io.mobula.report.JobReport.Submitted;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.TaskBar;
import io.mobula.report.TaskRow.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the figures of a job on one node with 8 CPUs. Times are in seconds. */
final class JobSketch {
    private final List<Group> groups = new ArrayList<>();
    private final List<TaskBar> slowest = new ArrayList<>();
    private final List<OpenMap> maps = new ArrayList<>();
    private final List<LoadSlice> slices = new ArrayList<>();
    private long nowMillis;

    JobSketch ended(String name, long count, double each) {
        slowest.add(bar(name, State.FINISHED, each));
        return add(name, new Submitted(count, count, 0, 0, 0, 0), new Ran(count, nanos(count * each), 0, 0, 0));
    }

    JobSketch running(String name, double since) {
        slowest.add(bar(name, State.RUNNING, since));
        return add(name, new Submitted(1, 0, 0, 0, 0, 0), new Ran(0, 0, 0, 1, nanos(since)));
    }

    /** Declares a part of the time of the ended tasks as moving data. */
    JobSketch moved(String name, double seconds) {
        return add(name, Submitted.NONE, new Ran(0, 0, nanos(seconds), 0, 0));
    }

    JobSketch notBegun(String name, long count) {
        return add(name, new Submitted(count, 0, 0, 0, 0, 0), Ran.NONE);
    }

    JobSketch repeats(String name, long count, long bytesEach) {
        return add(name, new Submitted(0, 0, 0, 0, count, count * bytesEach), Ran.NONE);
    }

    JobSketch map(long done, Optional<Long> total, long seconds) {
        maps.add(new OpenMap("map of fit", done, total, seconds * 1_000));
        return this;
    }

    /** Time in which this many tasks compute, each on one CPU. */
    JobSketch passes(long seconds, double computing, double queued) {
        return passes(seconds, new Load(computing, 0, 0, computing, queued, 0, 1, computing / 8, 0));
    }

    JobSketch passes(long seconds, Load load) {
        slices.add(new LoadSlice(nowMillis, nowMillis + seconds * 1_000, load));
        nowMillis += seconds * 1_000;
        return this;
    }

    private JobSketch add(String name, Submitted submitted, Ran ran) {
        groups.add(new Group(name, submitted, ran));
        return this;
    }

    /** A bar that ends now. */
    private TaskBar bar(String name, State state, double seconds) {
        return new TaskBar(name, state, nowMillis * 1_000 - nanos(seconds) / 1_000, nanos(seconds), 0, 0);
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }

    NodeWork node(String name, long reportNumber) {
        var report = new JobReport(
                "driver-1", "driver-1", reportNumber, groups, List.of(), slowest, maps, slices.getLast(), false);
        return new NodeWork(name, 8, new JobHistory(List.of(report), slices, 8, 0), List.of());
    }

    JobFigures figures() {
        return JobFigures.of(List.of(node("left", 1)));
    }
}
