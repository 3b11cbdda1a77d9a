package io.mobula.report;

import java.util.Comparator;
import java.util.Optional;

/**
 * The position of a task in the list of a whole cluster. It stays the same while the task keeps its state, so a page can
 * begin after it even if earlier tasks have left the list.
 *
 * @param section the part of the list, by the task's state
 * @param major the order within the section, which the task's process chooses
 * @param minor the order of tasks with the same {@code major}
 */
public record TaskPosition(int section, long major, long minor) implements Comparable<TaskPosition> {
    /** The position before all tasks. */
    public static final TaskPosition START = new TaskPosition(0, 0, 0);

    private static final Comparator<TaskPosition> ORDER = Comparator.comparingInt(TaskPosition::section)
            .thenComparingLong(TaskPosition::major)
            .thenComparingLong(TaskPosition::minor);

    /** Running tasks come first, then waiting ones, then ended ones. */
    public static TaskPosition of(TaskRow.State state, long major, long minor) {
        int section = switch (state) {
            case RUNNING, STUCK -> 1;
            case WAITING -> 2;
            case FETCHING -> 3;
            case QUEUED, BLOCKED, DELAYED -> 4;
            case FINISHED, FAILED, CANCELLED -> 5;
        };
        return new TaskPosition(section, major, minor);
    }

    /** Reads the text of {@link #cursor}. Empty for any other text. */
    public static Optional<TaskPosition> ofCursor(String cursor) {
        if (!cursor.matches("[0-9](-[0-9a-f]{1,16}){2}")) return Optional.empty();
        String[] parts = cursor.split("-", -1);
        return Optional.of(new TaskPosition(
                Integer.parseInt(parts[0]),
                Long.parseUnsignedLong(parts[1], 16),
                Long.parseUnsignedLong(parts[2], 16)));
    }

    public String cursor() {
        return section + "-" + Long.toHexString(major) + "-" + Long.toHexString(minor);
    }

    public boolean isAfter(TaskPosition other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(TaskPosition other) {
        return ORDER.compare(this, other);
    }
}
