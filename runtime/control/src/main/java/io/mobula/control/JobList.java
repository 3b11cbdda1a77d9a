package io.mobula.control;

import io.mobula.control.client.ListedJob;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.Job;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.List;

/** Lists the jobs in the control log, for the command line. */
final class JobList {
    private JobList() {}

    static List<ListedJob> of(ControlState state) {
        var list = new ArrayList<ListedJob>();
        state.jobs().forEach((driver, job) -> list.add(listed(driver, job, ListedJob.State.RUNNING)));
        state.lingering().forEach((driver, job) -> list.add(listed(driver, job, ListedJob.State.LINGERING)));
        return list;
    }

    private static ListedJob listed(ProcessId driver, Job job, ListedJob.State state) {
        return new ListedJob(driver, job.name(), job.home(), state, job.jobShare());
    }
}
