package io.mobula.run.log;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The time between two times of a schedule, in the schedule's zone. A run has it among the details of its cause, where
 * the programs of earlier releases can skip it.
 */
public record StoredInterval(ZonedDateTime start, ZonedDateTime end) {
    private static final String START = "interval-start";
    private static final String END = "interval-end";
    public static final List<String> DETAILS = List.of(START, END);

    public static Optional<StoredInterval> in(Map<String, String> details) {
        String start = details.get(START);
        String end = details.get(END);
        if (start == null || end == null) return Optional.empty();
        return Optional.of(new StoredInterval(ZonedDateTime.parse(start), ZonedDateTime.parse(end)));
    }

    /** The interval on which several schedules agree. Empty if they differ, or if there are none. */
    public static Optional<StoredInterval> common(List<StoredInterval> intervals) {
        return intervals.stream().findFirst().filter(first -> intervals.stream().allMatch(first::equals));
    }

    Map<String, String> details() {
        return Map.of(START, start.toString(), END, end.toString());
    }
}
