package io.mobula.controlapi.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.report.Load;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LimitTest {
    private static final String NOTHING = "nothing";

    private static String said(JobSketch job) {
        return Limit.of(job.figures()).map(Limit::evidence).orElse(NOTHING);
    }

    private static JobSketch busy() {
        return new JobSketch().passes(20, 8, 100).ended("fit", 160, 1);
    }

    @Test
    void aJobThatUsesAllCpusHasNoLimit() {
        assertEquals(NOTHING, said(busy()));
        assertEquals(NOTHING, said(busy().running("fit", 0.5).notBegun("fit", 100)));
    }

    @Test
    void theFirstSecondsShowNothing() {
        assertEquals(NOTHING, said(new JobSketch().passes(2, 0.1, 1_000).ended("add", 100_000, 2e-6)));
    }

    @Test
    void shortTasksAreALimitOnlyIfTheyAreManyAndLeaveTheCpusIdle() {
        assertEquals(
                "The tasks are too short: add computes for 0.002 ms on average, so most of the time goes into"
                        + " sending tasks.",
                said(new JobSketch().passes(10, 0.2, 1_000).ended("add", 1_000_000, 2e-6)));
        assertEquals(NOTHING, said(new JobSketch().passes(10, 7, 1_000).ended("add", 100_000, 7e-4)));
        assertEquals(NOTHING, said(new JobSketch().passes(100, 0.04, 0).ended("answer", 100_000, 4e-5)));
    }

    @Test
    void theWayToPythonAndBackDoesNotMakeATaskLong() {
        JobSketch job = new JobSketch().passes(10, new Load(0.1, 0, 7.9, 8, 1_000, 0, 1, 1, 0));
        assertEquals(
                "The tasks are too short: add computes for 0.05 ms on average, so most of the time goes into"
                        + " sending tasks.",
                said(job.ended("add", 20_000, 4e-3).moved("add", 79)));
    }

    @Test
    void aStragglerIsNamedWhileItRunsAndAfterwards() {
        assertEquals(
                "One task holds up the job: fit on left has run for 30 s, while the others took 1 s on average.",
                said(busy().passes(25, 1, 0).running("fit", 30)));
        assertEquals(
                "One task held up the job: fit on left took 30 s, while the others took 1 s on average.",
                said(busy().passes(25, 1, 0).ended("fit", 1, 30)));
    }

    @Test
    void aSlowTaskIsNoStragglerBesideOtherWorkOrWithAllCpus() {
        assertEquals(NOTHING, said(busy().running("fit", 19).notBegun("fit", 100)));
        assertEquals(NOTHING, said(busy().ended("fit", 1, 19)));
        assertEquals(
                NOTHING,
                said(busy().passes(30, new Load(1, 0, 0, 8, 0, 0, 1, 1, 0)).running("merge", 30)));
        assertEquals(NOTHING, said(new JobSketch().passes(60, 1, 0).running("alone", 60)));
    }

    @Test
    void aLongTaskIsNoStragglerWhileTheProgramSubmitsOthers() {
        JobSketch job = busy().passes(30, new Load(1.05, 0, 0, 1.05, 0, 2, 1, 0.1, 0));
        assertEquals(
                Optional.of(Limit.Kind.FEW_TASKS),
                Limit.of(job.running("heartbeat", 30).figures()).map(Limit::kind));
    }

    @Test
    void idleCpusAreBlamedOnTheProgramOnlyIfNoTaskIsReady() {
        assertEquals(
                "CPUs are idle: the job keeps 1 of 8 busy, and no other task of it is ready to run.",
                said(new JobSketch().passes(20, 1, 0).ended("fit", 20, 1)));
        // Another job has the other CPUs.
        assertEquals(NOTHING, said(new JobSketch().passes(20, 1, 50).ended("fit", 20, 1)));
    }

    @Test
    void aRunningJobIsJudgedByItsLastSeconds() {
        JobSketch job = new JobSketch().passes(600, 1, 0).passes(20, 8, 100);
        assertEquals(NOTHING, said(job.ended("fit", 760, 1).notBegun("fit", 100)));
    }

    @Test
    void tasksThatHoldIdleCpusNeedAMeasuredMachine() {
        assertEquals(
                "CPUs are idle: the tasks hold 8 of them, but their machines use only 0.4, while more tasks wait.",
                said(new JobSketch()
                        .passes(20, new Load(8, 0, 0, 8, 100, 0, 1, 0.05, 0))
                        .ended("download", 160, 1)));
        assertEquals(
                NOTHING,
                said(new JobSketch()
                        .passes(20, new Load(8, 0, 0, 8, 100, 0, 0, 0, 0))
                        .ended("download", 160, 1)));
    }

    @Test
    void aRepeatedValueMustBeLargeForTheTimeOfTheJob() {
        assertEquals(
                "The same value is sent again and again: 159 further tasks of fit have each brought 25 MiB, 3.9 GiB in all.",
                said(busy().repeats("fit", 159, 25 << 20)));
        assertEquals(NOTHING, said(busy().repeats("fit", 159, 200 << 10)));
        assertEquals(NOTHING, said(busy().repeats("fit", 2, 1 << 30)));
    }
}
