package io.mobula.report;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * All that one process knows of a job's tasks and actor calls: those that it has submitted, and those that it has run.
 * A later report of the process replaces this one.
 *
 * @param job the id of the job's driver
 * @param number grows with each report of the process
 * @param slowest with the running tasks, the slowest first
 * @param maps those that have not ended
 * @param latest the load since the report before
 * @param isLast whether the process has ended
 */
public record JobReport(
        String job,
        String process,
        long number,
        List<Group> groups,
        List<Cause> errors,
        List<TaskBar> slowest,
        List<OpenMap> maps,
        LoadSlice latest,
        boolean isLast) {
    /** The number of names that are counted apart. */
    public static final int MAX_GROUPS = 100;

    /** The limit for errors, for the slowest tasks and for maps. */
    public static final int MAX_ROWS = 10;

    /** Stands for the names and the errors beyond the limits. */
    public static final String OTHERS = "(others)";

    /** The tasks with one name. */
    public record Group(String name, Submitted submitted, Ran ran) {
        public Group plus(Group other) {
            return new Group(name, submitted.plus(other.submitted), ran.plus(other.ran));
        }
    }

    /**
     * The counts of the process that has submitted the tasks. A task counts once, however often it runs.
     *
     * @param repeats the number of tasks that brought the same large value as the task before them
     */
    public record Submitted(long total, long finished, long failed, long cancelled, long repeats, long repeatedBytes) {
        public static final Submitted NONE = new Submitted(0, 0, 0, 0, 0, 0);

        public long open() {
            return total - finished - failed - cancelled;
        }

        public Submitted plus(Submitted other) {
            return new Submitted(
                    total + other.total,
                    finished + other.finished,
                    failed + other.failed,
                    cancelled + other.cancelled,
                    repeats + other.repeats,
                    repeatedBytes + other.repeatedBytes);
        }
    }

    /**
     * The attempts that a host has run to their end, and those that it runs now. The times leave out their waits.
     *
     * @param movedNanos the part of {@code endedNanos} in which data was moved
     */
    public record Ran(long ended, long endedNanos, long movedNanos, long running, long runningNanos) {
        public static final Ran NONE = new Ran(0, 0, 0, 0, 0);

        public Ran plus(Ran other) {
            return new Ran(
                    ended + other.ended,
                    endedNanos + other.endedNanos,
                    movedNanos + other.movedNanos,
                    running + other.running,
                    runningNanos + other.runningNanos);
        }
    }

    /** Errors with one cause. The text and the task's name are those of the first. */
    public record Cause(String text, String task, long count) {
        private static final Pattern DETAILS = Pattern.compile("'[^']*'|\"[^\"]*\"|\\b\\p{XDigit}{8,}\\b|\\d+");

        /** Equal for errors that differ only in numbers, ids and quoted values. */
        public String key() {
            return DETAILS.matcher(text).replaceAll("#");
        }

        public Cause plus(Cause other) {
            return new Cause(text, task, count + other.count);
        }
    }

    /** A map, counted in items. Its tasks do not show how far it is, because it submits them bit by bit. */
    public record OpenMap(String name, long done, Optional<Long> total, long millis) {}

    /** This report after the end of its process, with which its open tasks were cancelled. */
    public JobReport last() {
        return new JobReport(
                job,
                process,
                number,
                groups.stream().map(JobReport::ended).toList(),
                errors,
                slowest.stream().map(TaskBar::ended).toList(),
                List.of(),
                latest,
                true);
    }

    private static Group ended(Group group) {
        return new Group(
                group.name,
                group.submitted.plus(new Submitted(0, 0, 0, group.submitted.open(), 0, 0)),
                new Ran(group.ran.ended, group.ran.endedNanos, group.ran.movedNanos, 0, 0));
    }
}
