package io.mobula.submit;

import io.mobula.api.spi.Project;
import io.mobula.output.FairRetention;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/** Decides which finished jobs are deleted. Pure. */
final class Retention {
    /** A finished job and the size of its folder. */
    record Finished(String id, Project project, Instant at, long bytes) {}

    /**
     * Limits on the finished jobs that a node keeps.
     *
     * @param bytes the total size of the folders of all finished jobs
     */
    record Limit(int jobs, long bytes) {}

    private Retention() {}

    /**
     * The ids of the jobs to delete: those beyond either limit, in the order of {@link FairRetention}. The latest job always stays, so that its result
     * can be read.
     */
    static List<String> forgotten(List<Finished> finished, Limit limit) {
        List<Finished> newestFirst = finished.stream()
                .sorted(Comparator.comparing(Finished::at)
                        .thenComparing(Finished::id)
                        .reversed())
                .toList();
        var forgotten = new HashSet<>(FairRetention.excess(newestFirst, Finished::project, _ -> 1, limit.jobs()));
        List<Finished> left =
                newestFirst.stream().filter(job -> !forgotten.contains(job)).toList();
        forgotten.addAll(FairRetention.excess(left, Finished::project, Finished::bytes, limit.bytes()));
        return newestFirst.stream()
                .skip(1)
                .filter(forgotten::contains)
                .map(Finished::id)
                .toList();
    }
}
