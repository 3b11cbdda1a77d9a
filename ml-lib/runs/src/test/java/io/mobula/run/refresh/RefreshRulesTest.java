package io.mobula.run.refresh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.log.RunSummary;
import io.mobula.run.refresh.RefreshProgress.Outcome;
import io.mobula.run.refresh.RefreshProgress.Running;
import io.mobula.run.refresh.RefreshProgress.State;
import io.mobula.run.refresh.RefreshRules.End;
import io.mobula.run.series.SeriesRules.Supply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RefreshRulesTest {
    private static final RefreshJob RAW = job("raw");
    private static final RefreshJob OTHER = job("other");
    private static final RefreshJob REPORT = job("report", RAW.id());
    private static final Running OWN = new Running(RAW.id(), "w-1", true);
    private static final RefreshProgress NEW = RefreshProgress.begin("report", 0, 3, List.of());

    private final JobQueue queue = new JobQueue(List.of(RAW, OTHER, REPORT), Map.of());

    private static RefreshJob job(String step, String... after) {
        return new RefreshJob("w", step, Optional.empty(), Set.of(step), Set.of(after));
    }

    private List<RefreshJob> ready(RefreshProgress progress) {
        var jobs = new ArrayList<RefreshJob>();
        RefreshRules.ready(progress, queue).forEachRemaining(jobs::add);
        return jobs;
    }

    private static Optional<End> after(Running job, RunSummary.State state, boolean hasMadeNothing) {
        var run = new RunSummary(new RunSummary.Identity("w", 1, "", 0), "p", state, 0, "no data");
        return RefreshRules.afterRun(job, "raw", run, () -> hasMadeNothing);
    }

    private static Optional<End> failed(String how) {
        return Optional.of(new End(Outcome.FAILED, "raw: run w-1 " + how));
    }

    @Test
    void aJobIsReadyAfterItsInputsAndWhileItHasNoRun() {
        assertEquals(List.of(RAW, OTHER), ready(NEW));
        assertEquals(List.of(OTHER), ready(NEW.with(OWN)));
        queue.end(RAW.id(), true);
        assertEquals(List.of(OTHER, REPORT), ready(NEW));
    }

    @Test
    void theSupplyIsExhaustedOnlyWhenAllJobsAreCounted() {
        Iterator<RefreshJob> none = List.<RefreshJob>of().iterator();
        RefreshProgress two = NEW.after(Outcome.MADE, "").after(Outcome.FAILED, "f");
        assertEquals(Supply.READY, RefreshRules.supply(NEW, RefreshRules.ready(NEW, queue)));
        assertEquals(Supply.BLOCKED, RefreshRules.supply(two, none));
        assertEquals(Supply.EXHAUSTED, RefreshRules.supply(two.after(Outcome.LEFT_OUT, "l"), none));
    }

    @Test
    void theTotalHasRunningJobsThatANewPlanLacks() {
        assertEquals(3, RefreshRules.total(NEW.with(OWN), queue));
        RefreshProgress earlier = NEW.after(Outcome.MADE, "").with(new Running("w/gone", "w-2", true));
        assertEquals(5, RefreshRules.total(earlier, queue));
    }

    @Test
    void aJobIsMadeOnlyIfItsRunHasSucceededAndHasMadeIt() {
        assertEquals(Optional.of(new End(Outcome.MADE, "")), after(OWN, RunSummary.State.SUCCEEDED, false));
        assertEquals(failed("has skipped its step"), after(OWN, RunSummary.State.SUCCEEDED, true));
        assertEquals(failed("has failed: no data"), after(OWN, RunSummary.State.FAILED, false));
        assertEquals(failed("was cancelled"), after(OWN, RunSummary.State.CANCELLED, false));
    }

    @Test
    void theRunOfAnotherRefreshCountsOnlyIfItFails() {
        var shared = new Running(RAW.id(), "w-1", false);
        assertEquals(Optional.empty(), after(shared, RunSummary.State.SUCCEEDED, false));
        assertEquals(failed("has failed: no data"), after(shared, RunSummary.State.FAILED, false));
    }

    @Test
    void failuresComeFirstAmongTheTenProblems() {
        RefreshProgress progress = NEW.after(Outcome.FAILED, "first");
        for (int i = 0; i < 12; i++) progress = progress.after(Outcome.LEFT_OUT, "left " + i);
        progress = progress.after(Outcome.FAILED, "second").after(Outcome.MADE, "");
        assertEquals(List.of("first", "second", "left 0"), progress.problems().subList(0, 3));
        assertEquals(10, progress.problems().size());
        assertEquals(new RefreshProgress.Counts(1, 0, 2, 12), progress.counts());
    }

    @Test
    void aRefreshSucceedsOnlyIfAllJobsAreFresh() {
        RefreshProgress fresh = NEW.after(Outcome.MADE, "").after(Outcome.UNCHANGED, "");
        assertEquals(State.SUCCEEDED, fresh.completed().state());
        assertEquals(
                State.FAILED, fresh.after(Outcome.LEFT_OUT, "l").completed().state());
        assertEquals(State.FAILED, fresh.after(Outcome.FAILED, "f").completed().state());
    }

    @Test
    void cancellingKeepsTheRunsAndNeverChangesAnEnd() {
        RefreshProgress cancelled = NEW.with(OWN).cancelled();
        assertEquals(State.CANCELLED, cancelled.state());
        assertEquals(List.of(OWN), cancelled.running());
        assertEquals(cancelled, cancelled.failed("too late"));
        assertEquals(NEW.completed(), NEW.completed().cancelled());
    }
}
