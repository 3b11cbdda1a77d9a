package io.mobula.controlapi.cluster;

import io.mobula.cli.OutcomeJson;
import io.mobula.cli.job.LogLines;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.TextSearch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A request for lines of a log: the last ones, or those after an offset.
 *
 * @param offsets empty for the last lines
 * @param marker text that a line must contain beside the search; empty for all lines
 */
record LogRequest(Optional<Map<String, Long>> offsets, int tail, Duration patience, TextSearch search, String marker) {
    static final int MOST_LINES = 10_000;
    static final int MOST_CHARS = 2 << 20;

    /** Ends the reading of a log that grows faster than it is read. The client continues at the next offset. */
    private static final Duration READ_LIMIT = Duration.ofSeconds(10);

    /** The schema {@code LogPart}. */
    record Part(List<String> lines, String nextOffset, boolean ended, long missedBytes, List<String> silent) {}

    static LogRequest of(ApiRequest request, String marker) {
        return new LogRequest(
                request.query("offset").map(LogOffsets::parse),
                request.integer("tail"),
                request.millis("waitMillis"),
                new TextSearch(request),
                marker);
    }

    LogRequest waitingAtMost(Duration most) {
        return new LogRequest(offsets, tail, patience.compareTo(most) < 0 ? patience : most, search, marker);
    }

    /**
     * @param silent the nodes that do not answer; the log adds to it while it is read
     * @param mayGetMoreSources whether processes that the log does not know yet may still print
     */
    Part read(LogLines log, Collection<String> silent, boolean mayGetMoreSources) throws InterruptedException {
        offsets.ifPresent(log::seek);
        List<String> lines = offsets.isPresent() ? following(log, mayGetMoreSources) : last(log);
        var next = new TreeMap<>(offsets.orElse(Map.of())); // keeps the offsets of nodes that do not answer now
        next.putAll(log.offsets());
        return new Part(
                lines.stream()
                        .flatMap(line -> OutcomeJson.withoutOutcome(line).stream())
                        .toList(),
                LogOffsets.text(next),
                log.hasEnded() && silent.isEmpty() && !mayGetMoreSources,
                offsets.isPresent() ? log.missedBytes() : 0,
                List.copyOf(silent));
    }

    private boolean matches(String line) {
        return line.contains(marker) && search.test(line);
    }

    private List<String> last(LogLines log) {
        if (search.matchesAll() && marker.isEmpty()) log.seekTail(tail);
        long began = System.nanoTime();
        var lines = new ArrayDeque<String>();
        int chars = 0;
        while (System.nanoTime() - began < READ_LIMIT.toNanos()) {
            Optional<String> line = log.next();
            if (line.isEmpty()) break;
            if (!matches(line.get())) continue;
            lines.add(line.get());
            chars += line.get().length();
            while (lines.size() > tail || chars > MOST_CHARS)
                chars -= lines.remove().length();
        }
        return List.copyOf(lines);
    }

    private List<String> following(LogLines log, boolean mayGetMoreSources) throws InterruptedException {
        long began = System.nanoTime();
        var lines = new ArrayList<String>();
        int chars = 0;
        while (lines.size() < MOST_LINES && chars < MOST_CHARS) {
            Duration left = patience.minusNanos(System.nanoTime() - began);
            if (left.plus(READ_LIMIT).isNegative()) break;
            Optional<String> line = log.next();
            if (line.isEmpty()) {
                if (!lines.isEmpty() || !left.isPositive() || (log.hasEnded() && !mayGetMoreSources)) break;
                log.await(left);
            } else if (matches(line.get())) {
                lines.add(line.get());
                chars += line.get().length();
            }
        }
        return lines;
    }
}
