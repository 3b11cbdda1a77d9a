package io.mobula.report;

import java.util.List;

/**
 * What one node has heard of a job.
 *
 * @param reports the latest of each process
 * @param cores those of the machine, which the node need not offer all
 */
public record JobHistory(List<JobReport> reports, List<LoadSlice> slices, int cores, long memoryTotalBytes) {
    public static final JobHistory NONE = new JobHistory(List.of(), List.of(), 0, 0);
}
