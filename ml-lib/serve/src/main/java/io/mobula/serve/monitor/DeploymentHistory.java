package io.mobula.serve.monitor;

import io.mobula.serve.core.Histogram;
import io.mobula.serve.monitor.DeploymentDetails.End;
import io.mobula.serve.monitor.DeploymentDetails.Interval;
import io.mobula.serve.monitor.DeploymentDetails.Version;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The traffic of one deployment in the last hour, and its last versions. Percentiles cover all its replicas. */
public final class DeploymentHistory {
    public static final long INTERVAL_MILLIS = 5_000;

    static final int MOST_INTERVALS = 720;
    private static final int MOST_VERSIONS = 20;
    private static final int MOST_PROBLEM_CHARS = 2_000;

    private final Deque<Interval> intervals = new ArrayDeque<>();
    private final List<Version> versions = new ArrayList<>();
    private final Map<Long, VersionLabel> labels = new TreeMap<>();

    // The newest interval. The replicas are asked at its end, so their counts arrive a moment later.
    private final Histogram durations = new Histogram();
    private long endMillis;
    private long lengthMillis;
    private long errors;
    private long refused;
    private boolean counted;

    /** Begins to collect the counts of the interval that ends now. */
    public void nextInterval(long nowMillis, long sinceLastMillis) {
        if (lengthMillis > 0) intervals.addLast(newest());
        if (intervals.size() == MOST_INTERVALS) intervals.removeFirst();
        endMillis = nowMillis;
        lengthMillis = sinceLastMillis;
        durations.clear();
        errors = 0;
        refused = 0;
        counted = false;
    }

    /** Adds the requests that a replica has run between two of its answers. */
    public void add(RequestCounts before, RequestCounts now) {
        durations.addPairs(now.durations(), 1);
        durations.addPairs(before.durations(), -1);
        errors += now.errors() - before.errors();
        counted = true;
    }

    public void addRefused(long requests) {
        refused += requests;
    }

    public void deployed(Version version, VersionLabel label) {
        if (versions.size() == MOST_VERSIONS)
            labels.remove(versions.removeFirst().number());
        labels.put(version.number(), label);
        versions.add(version);
    }

    /** Notes that a version was given up. */
    public void ended(long number, End end, String problem) {
        String text = problem.substring(0, Math.min(problem.length(), MOST_PROBLEM_CHARS));
        versions.replaceAll(old -> old.number() == number
                ? new Version(number, old.type(), old.replicas(), old.deployedMillis(), text, Optional.of(end))
                : old);
    }

    public List<Interval> traffic() {
        List<Interval> all = new ArrayList<>(intervals);
        if (counted && lengthMillis > 0) all.add(newest());
        return all;
    }

    public List<Version> versions() {
        return List.copyOf(versions);
    }

    /** By the numbers of the {@link #versions}. */
    public Map<Long, VersionLabel> labels() {
        return new TreeMap<>(labels);
    }

    private Interval newest() {
        return new Interval(
                endMillis,
                lengthMillis,
                durations.count(),
                errors,
                refused,
                durations.quantileNanos(0.5),
                durations.quantileNanos(0.9),
                durations.quantileNanos(0.99));
    }
}
