package io.mobula.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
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
 * @param end only in a report that a driver sends at its end, if it knows the outcome of its program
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
        boolean isLast,
        Optional<ProgramEnd> end) {
    /** The number of names, and of errors, that are counted apart. */
    public static final int MAX_GROUPS = 100;

    /** The limit for errors, for the slowest tasks and for maps. */
    public static final int MAX_ROWS = 10;

    /** Stands for the names and the errors beyond the limits. */
    public static final String OTHERS = "(others)";

    public JobReport(
            String job,
            String process,
            long number,
            List<Group> groups,
            List<Cause> errors,
            List<TaskBar> slowest,
            List<OpenMap> maps,
            LoadSlice latest,
            boolean isLast) {
        this(job, process, number, groups, errors, slowest, maps, latest, isLast, Optional.empty());
    }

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

    /**
     * Errors with one cause.
     *
     * @param text that of the first error
     * @param type the class of the exception; empty if no code has thrown one
     * @param place the line of the user's code; empty if it is unknown
     * @param traceback that of the first error; empty if there is none
     * @param task the name of the first error's task
     * @param isVaried whether the other errors differ in their details, or in those of their task's name
     */
    public record Cause(
            String text, String type, String place, String traceback, String task, long count, boolean isVaried) {
        /** The text for a task whose dependency has failed. */
        public static final String NOT_RUN = "Did not run, because a task that it needs has failed";

        private static final Pattern DETAILS =
                Pattern.compile("'[^']*'|\"[^\"]*\"|(?<!\\S)\\S*/\\S*|\\b\\p{XDigit}{8,}\\b|\\d+");

        /** Consequences are no causes, so they follow even rare errors. */
        private static final Comparator<Cause> MAIN_FIRST = Comparator.<Cause, Boolean>comparing(
                        cause -> cause.text.equals(OTHERS))
                .thenComparing(cause -> cause.text.equals(NOT_RUN))
                .thenComparingLong(cause -> -cause.count);

        /**
         * Equal for errors with one class and one line. Without a line, it is equal for errors whose texts and tasks
         * differ only in details: numbers, ids, paths and quoted values.
         */
        public String key() {
            if (!place.isEmpty()) return type + " " + place;
            return DETAILS.matcher(task).replaceAll("#") + "\n"
                    + DETAILS.matcher(text).replaceAll("#");
        }

        public Cause plus(Cause other) {
            boolean differs = !text.equals(other.text) || !task.equals(other.task);
            return new Cause(
                    text, type, place, traceback, task, count + other.count, isVaried || other.isVaried || differs);
        }

        /** Stands for errors that have no row of their own. */
        public static Cause others(long count) {
            return new Cause(OTHERS, "", "", "", OTHERS, count, false);
        }

        /** The main causes, the most frequent first, and then one row for all others. */
        public static List<Cause> mainRows(Collection<Cause> all) {
            var rows = new ArrayList<Cause>();
            long others = 0;
            for (Cause cause : all.stream().sorted(MAIN_FIRST).toList())
                if (rows.size() < MAX_ROWS && !cause.text.equals(OTHERS)) rows.add(cause);
                else others += cause.count;
            if (others > 0) rows.add(others(others));
            return rows;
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
                true,
                end);
    }

    public JobReport with(ProgramEnd told) {
        return new JobReport(job, process, number, groups, errors, slowest, maps, latest, isLast, Optional.of(told));
    }

    private static Group ended(Group group) {
        return new Group(
                group.name,
                group.submitted.plus(new Submitted(0, 0, 0, group.submitted.open(), 0, 0)),
                new Ran(group.ran.ended, group.ran.endedNanos, group.ran.movedNanos, 0, 0));
    }
}
