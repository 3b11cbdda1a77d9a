package io.mobula.journal;

import io.mobula.api.spi.ProjectName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The bytes that executors have moved to disk, by the connection that reports them (JRN-13). Executors repeat their reports, so
 * a new leader needs nothing from the old one. Thread safety: any thread.
 */
final class SpillReports {
    /** The connection of a machine that has lost its power may stay open for long. */
    private static final Duration VALID_FOR = Duration.ofSeconds(30);

    private record Report(ProjectName project, long bytes, long sinceNanos) {}

    private final Map<Object, Report> reports = new HashMap<>();

    synchronized void set(Object connection, ProjectName project, long bytes, long nowNanos) {
        reports.put(connection, new Report(project, bytes, nowNanos));
    }

    synchronized void remove(Object connection) {
        reports.remove(connection);
    }

    synchronized Map<ProjectName, Long> byProject(long nowNanos) {
        reports.values().removeIf(report -> nowNanos - report.sinceNanos > VALID_FOR.toNanos());
        var sums = new HashMap<ProjectName, Long>();
        for (Report report : reports.values()) sums.merge(report.project, report.bytes, Long::sum);
        return sums;
    }
}
