package io.mobula.serve.core;

import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Decides how many replicas one version needs. It adds replicas as soon as the mean load of the window needs them, and removes one only when no window has needed it for {@link ScalingRule#downAfterNanos}.
 *
 * <p>Source: the delay is the stabilization window of Kubernetes' horizontal pod autoscaler.
 */
final class Autoscaler {
    /** The share of requests that may miss a latency goal. */
    private static final double SLOW_SHARE = 0.05;

    /** A load that exceeds a whole number of replicas by less than this does not get another one, because reports arrive unevenly. */
    private static final double TOLERANCE = 0.05;

    /** @param reason the load that led to this number, for people */
    record Decision(int replicas, String reason) {}

    private record Report(Load load, long atNanos) {}

    /** @param replicas the sum of the replicas' metrics, divided by its target */
    private record Metric(double replicas, long atNanos) {}

    private final ScalingRule rule;
    private final ArrayDeque<Metric> metrics = new ArrayDeque<>();
    private final ArrayDeque<Report> window = new ArrayDeque<>();

    /** For each number of replicas, the last time at which exactly this number was needed. */
    private final TreeMap<Integer, Long> neededNanos = new TreeMap<>();

    /** The last time at which the number of ready replicas was about to change. Latencies from before say nothing about the present replicas. */
    private long changedNanos;

    Autoscaler(ScalingRule rule, int replicas, long nowNanos) {
        this.rule = rule;
        this.changedNanos = nowNanos;
        neededNanos.put(replicas, nowNanos);
    }

    void add(Load load, long nowNanos) {
        window.addLast(new Report(load, nowNanos));
    }

    /** Takes the number of replicas that the metric needs now. The owner should call this at even intervals. */
    void addMetric(double replicas, long nowNanos) {
        metrics.addLast(new Metric(replicas, nowNanos));
    }

    /**
     * Returns the new number of replicas; empty if it stays.
     *
     * @param replicas the number that the version should have so far
     * @param ready the number that takes requests
     */
    Optional<Decision> decide(int replicas, int ready, long nowNanos) {
        while (!window.isEmpty() && nowNanos - window.getFirst().atNanos >= rule.windowNanos()) window.removeFirst();
        while (!metrics.isEmpty() && nowNanos - metrics.getFirst().atNanos >= rule.windowNanos()) metrics.removeFirst();
        if (ready < replicas) changedNanos = nowNanos;
        int forMetric = metric() > 0 ? roundUp(metric()) : 0;
        neededNanos.put(rule.clamp(Math.max(forMetric, needed(replicas, nowNanos))), nowNanos);
        // The first replica gets the time to start. If it ended whenever reports are late, a busy cluster would never
        // wake.
        if (ready == 0 && replicas > 0) neededNanos.put(1, nowNanos);
        neededNanos.values().removeIf(lastNanos -> nowNanos - lastNanos > rule.downAfterNanos());
        int next = neededNanos.lastKey();
        if (next == replicas) return Optional.empty();
        var decision = new Decision(next, reason(replicas, nowNanos));
        changedNanos = nowNanos;
        return Optional.of(decision);
    }

    private int needed(int replicas, long nowNanos) {
        if (window.isEmpty()) return 0;
        return switch (rule.goal()) {
            case ScalingRule.Goal.Ongoing(double perReplica) -> roundUp(ongoing(nowNanos) / perReplica);
            // More replicas than requests cannot help: then the model itself is slower than the goal.
            case ScalingRule.Goal.Latency _ ->
                Math.clamp(neededForLatency(replicas, nowNanos), 1, roundUp(ongoing(nowNanos)));
        };
    }

    private double metric() {
        return metrics.stream().mapToDouble(Metric::replicas).average().orElse(0);
    }

    private int neededForLatency(int replicas, long nowNanos) {
        long ended = sum(Load::ended);
        if (ended == 0 || nowNanos - changedNanos < rule.windowNanos()) return replicas;
        if (sum(Load::slow) > SLOW_SHARE * ended) return replicas + Math.ceilDiv(replicas, 2);
        if (ended - sum(Load::fast) <= SLOW_SHARE * ended) return replicas - Math.ceilDiv(replicas, 4);
        return replicas;
    }

    private static int roundUp(double replicas) {
        return Math.max(1, (int) Math.ceil(replicas - TOLERANCE));
    }

    /** The mean number of unanswered requests of all routers. A report that began before the window counts in part. */
    private double ongoing(long nowNanos) {
        double openNanos = 0;
        for (Report report : window) {
            double insideNanos = rule.windowNanos() - (nowNanos - report.atNanos);
            openNanos += report.load.openNanos() * Math.min(1, insideNanos / report.load.spanNanos());
        }
        return openNanos / rule.windowNanos();
    }

    /** Adds up the reports that cover only the present replicas. */
    private long sum(ToLongFunction<Load> figure) {
        return window.stream()
                .filter(report -> report.atNanos - report.load.spanNanos() - changedNanos >= 0)
                .map(Report::load)
                .mapToLong(figure)
                .sum();
    }

    private String reason(int replicas, long nowNanos) {
        if (!metrics.isEmpty() && replicas > 0)
            return String.format(Locale.ROOT, "the replicas' metrics add up to %.1f times the target", metric());
        if (window.isEmpty()) return "no requests";
        if (replicas == 0) return "a request waits";
        String ongoing = String.format(Locale.ROOT, "%.1f ongoing requests", ongoing(nowNanos));
        if (rule.goal() instanceof ScalingRule.Goal.Ongoing) return ongoing;
        return ongoing + "; " + sum(Load::slow) + " of " + sum(Load::ended) + " answers were slower than the target";
    }
}
