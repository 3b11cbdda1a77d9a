package io.mobula.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.report.JobHistory;
import io.mobula.report.JobReport;
import io.mobula.report.JobReport.Group;
import io.mobula.report.JobReport.Ran;
import io.mobula.report.JobReport.Submitted;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.MachineUse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobHistoriesTest {
    private static final long HOUR = 3_600_000;

    private final JobHistories histories = new JobHistories(() ->
            new MachineUse(Optional.of(0.5), Optional.of(7L), Optional.of(9L), Optional.empty(), Optional.empty()));

    /** A report that ends at this second, by which as many tasks have finished. */
    private static JobReport report(String job, long second, double computing) {
        var tasks = new Group("fit", new Submitted(1_000_000, second, 0, 0, 0, 0), Ran.NONE);
        var load = new Load(computing, 0, 0, 0, 0, 0, 0, 0, 0);
        var latest = new LoadSlice(second * 1_000 - 1_000, second * 1_000, load);
        return new JobReport(job, job, second, List.of(tasks), List.of(), List.of(), List.of(), latest, false);
    }

    private Submitted tasks() {
        return histories.of("a").reports().getFirst().groups().getFirst().submitted();
    }

    @Test
    void aDayOfReportsStaysSmallAndKeepsItsShape() {
        for (long second = 1; second <= 86_400; second++) {
            histories.add(report("a", second, second <= 3_600 ? 8 : 1), second * 1_000);
            histories.measure("a", second * 1_000);
        }
        List<LoadSlice> slices = histories.of("a").slices();
        assertTrue(slices.size() <= JobHistories.MAX_SLICES);
        assertEquals(8, LoadSlice.mean(slices, 0, HOUR / 2).load().computing(), 1e-6);
        Load later = LoadSlice.mean(slices, 2 * HOUR, 24 * HOUR).load();
        assertEquals(1, later.computing(), 1e-6);
        assertEquals(0.5, later.cpuShare(), 1e-6);
    }

    @Test
    void aLateReportReplacesNoNewerOne() {
        histories.add(report("a", 2, 1), 2_000);
        histories.add(report("a", 1, 1), 2_000);
        assertEquals(2, tasks().finished());
    }

    @Test
    void theOpenTasksOfADeadProcessAreCancelledAlsoInALateReport() {
        histories.add(report("a", 1, 1), 1_000);
        histories.died("a");
        assertEquals(999_999, tasks().cancelled());
        histories.add(report("a", 2, 1), 2_000);
        assertEquals(999_998, tasks().cancelled());
    }

    @Test
    void aReportFromAnotherClockGetsTheTimeOfItsArrival() {
        histories.add(report("a", 1, 1), HOUR);
        assertEquals(HOUR, histories.of("a").slices().getFirst().toMillis());
    }

    @Test
    void theJobThatHasBeenSilentLongestIsForgotten() {
        for (int job = 0; job < JobHistories.MAX_JOBS; job++) {
            histories.add(report("a", job + 1, 1), 1_000);
            histories.add(report("job " + job, 1, 1), 1_000);
        }
        assertEquals(JobHistory.NONE, histories.of("job 0"));
        assertEquals(JobHistories.MAX_JOBS, tasks().finished());
    }
}
