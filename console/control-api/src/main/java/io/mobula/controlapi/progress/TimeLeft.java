package io.mobula.controlapi.progress;

import io.mobula.report.JobReport;
import io.mobula.report.JobReport.Group;
import io.mobula.report.JobReport.OpenMap;
import io.mobula.report.JobReport.Ran;
import java.util.Optional;

/**
 * The time until the submitted tasks have ended, or the reason why the figures do not tell it. Both are empty if no
 * task is open.
 */
record TimeLeft(Optional<Long> millis, Optional<String> unknownBecause) {
    private static final long SUBMIT_PAUSE_MILLIS = 2_000;
    private static final long START_MILLIS = 30_000;
    private static final double MIN_EARLY_SHARE = 0.1;
    private static final String TOO_EARLY = "Too little has ended for an estimate";

    static TimeLeft of(JobFigures job) {
        if (!job.maps().isEmpty()) return ofMaps(job);
        if (job.submitted().open() == 0) return new TimeLeft(Optional.empty(), Optional.empty());
        if (job.millis() == 0
                || job.load(job.toMillis() - SUBMIT_PAUSE_MILLIS, job.toMillis() + SUBMIT_PAUSE_MILLIS)
                                .submitted()
                        > 0) return unknown("The program still submits tasks");
        if (isEarly(job.ran().ended(), job.submitted().total(), job.millis())) return unknown(TOO_EARLY);
        double nanos = 0;
        for (Group group : job.groups()) {
            if (group.submitted().open() == 0) continue;
            // A name with one task, such as a file's, has only the other names to go by.
            boolean isSingle = group.submitted().total() == 1 || group.name().equals(JobReport.OTHERS);
            Ran like = isSingle ? job.ran() : group.ran();
            if (like.ended() == 0) return unknown("No task of " + group.name() + " has ended yet");
            double each = (double) like.endedNanos() / (double) like.ended();
            nanos += (double) group.submitted().open() * each
                    - (double) group.ran().runningNanos();
        }
        if (nanos <= 0) return unknown("The last tasks take longer than the others");
        double atOnce = job.load().busy();
        return atOnce > 0 ? known(nanos / atOnce / 1e6) : unknown("No task computes");
    }

    private static TimeLeft ofMaps(JobFigures job) {
        double millis = 0;
        for (OpenMap map : job.maps()) {
            if (map.total().isEmpty()) return unknown("The input of the map does not tell its size");
            if (map.done() == 0) return unknown("No item has ended yet");
            if (isEarly(map.done(), map.total().get(), map.millis())) return unknown(TOO_EARLY);
            millis = Math.max(
                    millis, (double) map.millis() * (double) (map.total().get() - map.done()) / (double) map.done());
        }
        return known(millis);
    }

    /** The first tasks also wait for processes to start, and for code to be loaded and compiled. */
    private static boolean isEarly(long done, long total, long millis) {
        return millis < START_MILLIS && (double) done < MIN_EARLY_SHARE * (double) total;
    }

    private static TimeLeft known(double millis) {
        return new TimeLeft(Optional.of(Math.round(millis)), Optional.empty());
    }

    private static TimeLeft unknown(String because) {
        return new TimeLeft(Optional.empty(), Optional.of(because));
    }
}
