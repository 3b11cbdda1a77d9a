package io.mobula.tune.core;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.api.spi.rule.Step;
import io.mobula.tune.core.Phase.WaitMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/** Handles one event for {@link SweepCore}. It has a copy of the state, which it changes, and collects the orders that follow. Used for a single call. */
final class SweepTransition {
    private final SweepRules rules;
    private final long nowNanos;
    private final List<Effect> effects = new ArrayList<>();

    private int concurrency;
    private Trials trials;
    private int planned;
    private int nextFresh;
    private Tally tally;
    private long reports;
    private OptionalLong openedNanos;
    private Optional<Effect.Reason> finished;

    SweepTransition(SweepState state, long nowNanos) {
        this.rules = state.rules();
        this.nowNanos = nowNanos;
        this.concurrency = state.concurrency();
        this.trials = state.trials();
        this.planned = state.planned();
        this.nextFresh = state.nextFresh();
        this.tally = state.tally();
        this.reports = state.reports();
        this.openedNanos = state.openedNanos();
        this.finished = state.finished();
    }

    Step<SweepState, Effect> step() {
        return new Step<>(state(), effects);
    }

    private SweepState state() {
        return new SweepState(rules, concurrency, trials, planned, nextFresh, tally, reports, openedNanos, finished);
    }

    void handle(Event event) {
        switch (event) {
            case Event.Opened _ -> {
                if (openedNanos.isEmpty()) openedNanos = OptionalLong.of(nowNanos);
                else if (reportsAreSpent()) closeForReports(); // a resumed sweep may have no budget left
                else resumed();
            }
            case Event.TrialBegan(int trial, int run, var _) -> began(trial, run);
            case Event.TrialReported reported -> reported(reported);
            case Event.TrialMoving(Event.TrialReported report) -> moving(report);
            case Event.TrialEnded(int trial, int run, var _) -> ended(trial, run);
            case Event.TrialPruned(int trial, var _) -> stop(trial, Ending.PRUNED, "");
            case Event.TrialFailed failed -> failed(failed);
            case Event.Ticked _ -> ticked();
            case Event.Resized resized -> concurrency = isPaused() ? 0 : Math.max(1, resized.concurrency());
            case Event.Paused _ -> concurrency = 0;
            case Event.Continued(int room, long pausedNanos, var _) -> {
                concurrency = Math.max(1, room);
                openedNanos = OptionalLong.of(openedNanos.orElseThrow() + pausedNanos);
            }
            case Event.TrialsAdded(int count, var _) -> {
                for (int i = 0; i < count; i++) trials = trials.withOneMore();
            }
            case Event.PlanExtended(int count, var _) -> planned += count;
            case Event.SearchEnded _ -> planned = trials.size();
            case Event.GoalMet _ -> close(Effect.Reason.GOAL_MET, "another trial reached the goal");
            case Event.GaveUp _ -> close(Effect.Reason.GAVE_UP, "the first trials have all failed alike");
            case Event.StopRequested _ -> close(Effect.Reason.STOP_REQUESTED, "the sweep was stopped");
        }
        settle();
        if (event instanceof Event.TrialReported report) releaseTask(report.trial(), report.run());
    }

    private boolean isPaused() {
        return concurrency == 0;
    }

    // ---- events

    /** Asks the scheduler again about the last report of each waiting trial, because its answers are not saved. */
    private void resumed() {
        for (int trial = 0; trial < nextFresh; trial++) {
            TrialState state = trials.get(trial);
            if (state.phase() instanceof Phase.Ready(WaitMode mode)
                    && state.scores().size() > 0) decide(trial, mode);
        }
        ticked();
    }

    private void began(int trial, int run) {
        TrialState state = trials.get(trial);
        if (state.run() == run && state.phase() instanceof Phase.Starting) {
            put(trial, state.to(new Phase.Running(nowNanos), nowNanos));
        }
    }

    private void reported(Event.TrialReported report) {
        int trial = report.trial();
        TrialState state = trials.get(trial);
        if (state.run() != report.run()) {
            effects.add(new Effect.StopTrial(trial, report.run(), "a newer attempt of this trial was started"));
            return;
        }
        switch (state.phase()) {
            case Phase.Starting _ -> {
                began(trial, report.run()); // the message that the task is running was lost
                progressed(report, trials.get(trial));
            }
            case Phase.Running _ -> progressed(report, state);
            case Phase.AtRung(WaitMode mode) -> answerAgain(trial, state, mode);
            case Phase.Ready(WaitMode mode) -> answerAgain(trial, state, mode);
            case Phase.Retrying _ ->
                effects.add(new Effect.StopTrial(trial, report.run(), "a new attempt of this trial will be started"));
            case Phase.Ended(Ending ending, String cause) ->
                effects.add(new Effect.StopTrial(trial, report.run(), reason(ending, cause)));
            case Phase.Fresh _ ->
                throw new InvariantViolation("trial " + trial + " has reported but was never started");
        }
    }

    /** The report counts like any other. If the trial may go on, it does so in a new task. */
    private void moving(Event.TrialReported report) {
        handle(report);
        int trial = report.trial();
        if (!effects.remove(new Effect.ContinueTrial(trial, report.run()))) return;
        put(trial, trials.get(trial).to(new Phase.Ready(WaitMode.PAUSED), nowNanos));
        effects.add(new Effect.PauseTrial(trial, report.run()));
    }

    /** Handles a repeated report of a trial that waits at a rung. If it keeps its task, it keeps waiting for the decision. */
    private void answerAgain(int trial, TrialState state, WaitMode mode) {
        if (mode == WaitMode.PAUSED) effects.add(new Effect.PauseTrial(trial, state.run()));
    }

    private void progressed(Event.TrialReported report, TrialState before) {
        int trial = report.trial();
        int iteration = report.iteration();
        if (iteration < 1 || iteration > before.scores().size() + 1) {
            throw new InvariantViolation("trial " + trial + " reports iteration " + iteration + " after "
                    + before.scores().size());
        }
        if (iteration <= before.scores().size()) {
            if (report.checkpoint()) put(trial, before.kept(iteration));
            effects.add(new Effect.ContinueTrial(trial, before.run()));
            return;
        }
        if (!Double.isFinite(report.score())) {
            stop(trial, Ending.DIVERGED, "the score of iteration " + iteration + " is " + report.score());
            return;
        }
        reports++;
        TrialState state = before.scored(report.score());
        if (report.checkpoint()) state = state.kept(iteration);
        put(trial, state);
        if (reportsAreSpent()) {
            if (report.isLast() || rules.policy().afterReport(trial, state()) == Policy.Verdict.COMPLETE)
                stop(trial, Ending.COMPLETED, "");
            closeForReports();
        } else if (report.isLast()) stop(trial, Ending.COMPLETED, "");
        else decide(trial, WaitMode.HELD);
    }

    private boolean reportsAreSpent() {
        return reports >= rules.limits().reports().orElse(Long.MAX_VALUE);
    }

    private void closeForReports() {
        close(Effect.Reason.REPORTS_SPENT, "the sweep reached its limit of " + reports + " reports");
    }

    /** @param mode whether the trial has a task that waits for the answer */
    private void decide(int trial, WaitMode mode) {
        TrialState state = trials.get(trial);
        switch (rules.policy().afterReport(trial, state())) {
            case CONTINUE -> {
                if (!(state.phase() instanceof Phase.Running)) return;
                // A trial that can neither keep its task nor continue from this report goes on, so that no work is
                // lost.
                boolean canWait =
                        state.isResumable() || tally.held() < rules.limits().maxHeld();
                if (isPaused() && canWait) put(trial, state.to(new Phase.Ready(WaitMode.HELD), nowNanos));
                else effects.add(new Effect.ContinueTrial(trial, state.run()));
            }
            case WAIT -> put(trial, state.to(new Phase.AtRung(mode), nowNanos));
            case STOP -> stop(trial, Ending.PRUNED, "");
            case COMPLETE -> stop(trial, Ending.COMPLETED, "");
        }
    }

    private void ended(int trial, int run) {
        TrialState state = trials.get(trial);
        if (state.run() != run || !state.phase().hasTask()) return;
        if (state.scores().size() > 0) conclude(trial, Ending.COMPLETED, "");
        else conclude(trial, Ending.SILENT, "its code returned without a report");
    }

    private void failed(Event.TrialFailed event) {
        int trial = event.trial();
        TrialState before = trials.get(trial);
        if (before.run() != event.run() || !before.phase().hasTask()) return;
        TrialState state = switch (event.failure()) {
            case THREW, THREW_FINALLY -> before.failed();
            case LOST -> before.lost();
            case DRAINED, CHECKPOINT_UNREAD -> before;
        };
        OptionalLong again = again(trial, state, event.failure());
        put(trial, state);
        if (again.isEmpty()) {
            conclude(trial, event.failure() == Event.Failure.LOST ? Ending.LOST : Ending.FAILED, event.cause());
            return;
        }
        Phase next = switch (state.phase()) {
            case Phase.AtRung _ -> new Phase.AtRung(WaitMode.PAUSED);
            case Phase.Ready _ -> new Phase.Ready(WaitMode.PAUSED);
            case Phase.Fresh _, Phase.Starting _, Phase.Running _, Phase.Retrying _, Phase.Ended _ ->
                again.getAsLong() <= nowNanos
                        ? new Phase.Ready(WaitMode.PAUSED)
                        : new Phase.Retrying(again.getAsLong());
        };
        put(trial, state.to(next, nowNanos));
    }

    /** Returns the time at which the trial may start again; empty if it may not. */
    private OptionalLong again(int trial, TrialState state, Event.Failure failure) {
        return switch (failure) {
            case LOST ->
                state.losses() <= rules.limits().maxLosses() ? OptionalLong.of(nowNanos) : OptionalLong.empty();
            case DRAINED, CHECKPOINT_UNREAD -> OptionalLong.of(nowNanos);
            case THREW_FINALLY -> OptionalLong.empty();
            case THREW -> {
                RetryRule retry = rules.retry();
                long pause = retry.pauseNanos(state.failures(), new SplittableRandom(nowNanos + trial).nextDouble());
                boolean allowed = retry.allows(
                        state.failures(), nowNanos - state.firstNanos().orElse(nowNanos), pause);
                yield allowed ? OptionalLong.of(nowNanos + pause) : OptionalLong.empty();
            }
        };
    }

    private void ticked() {
        if (openedNanos.isEmpty() || finished.isPresent()) return;
        Limits limits = rules.limits();
        if (limits.budgetNanos().isPresent()
                && !isPaused()
                && nowNanos - openedNanos.getAsLong() >= limits.budgetNanos().getAsLong()) {
            close(Effect.Reason.TIME_SPENT, "the sweep reached its time limit");
            return;
        }
        if (tally.retrying() == 0 && limits.trialNanos().isEmpty()) return;
        for (int trial = 0; trial < nextFresh; trial++) {
            TrialState state = trials.get(trial);
            switch (state.phase()) {
                case Phase.Retrying(long at)
                when at <= nowNanos -> put(trial, state.to(new Phase.Ready(WaitMode.PAUSED), nowNanos));
                case Phase.Running(long since)
                when limits.trialNanos().isPresent()
                        && nowNanos - since + state.usedNanos()
                                >= limits.trialNanos().getAsLong() ->
                    stop(trial, Ending.TIMED_OUT, "it ran longer than trialTimeout allows");
                case Phase.Fresh _,
                        Phase.Starting _,
                        Phase.Running _,
                        Phase.AtRung _,
                        Phase.Ready _,
                        Phase.Retrying _,
                        Phase.Ended _ -> {}
            }
        }
    }

    // ---- decisions after each event

    private void settle() {
        if (openedNanos.isEmpty() || finished.isPresent()) return;
        while (tally.running() < concurrency && (review() || startNext())) {}
        if (!isPaused() && tally.atRung() > 0 && tally.atRung() + tally.ended() == planned) {
            // All unfinished trials wait, and the scheduler lets none continue.
            for (int trial = 0; trial < trials.size(); trial++) {
                if (!trials.get(trial).hasEnded()) stop(trial, Ending.PRUNED, "");
            }
        }
        if (tally.ended() == planned) finish(Effect.Reason.ALL_ENDED);
    }

    /** Carries out the scheduler's orders for waiting trials. Returns false if there are none. */
    private boolean review() {
        if (tally.atRung() == 0 || tally.ready() > 0) return false;
        List<Policy.Order> orders = rules.policy().review(state());
        // Copies come first, because the checkpoint of a stopped donor may be deleted.
        for (Policy.Order order : orders) if (order instanceof Policy.Order.Copy copy) copy(copy);
        for (Policy.Order order : orders) {
            int trial = order.trial();
            WaitMode mode = waitMode(trial);
            if (order instanceof Policy.Order.Stop) stop(trial, Ending.PRUNED, "");
            else put(trial, trials.get(trial).promoted().to(new Phase.Ready(mode), nowNanos));
        }
        return !orders.isEmpty();
    }

    private void copy(Policy.Order.Copy order) {
        int trial = order.trial();
        WaitMode mode = waitMode(trial);
        TrialState state = trials.get(trial);
        TrialState donor = trials.getOrFresh(order.donor());
        int iteration = state.scores().size();
        if (donor.hasEnded() || donor.checkpoint() != iteration)
            throw new IllegalStateException("The scheduler has ordered trial " + trial + " to copy trial "
                    + order.donor() + ", which has ended or has no checkpoint of iteration " + iteration
                    + ". Copy only from a trial that waits with a checkpoint at the same iteration");
        if (mode == WaitMode.HELD) effects.add(new Effect.PauseTrial(trial, state.run()));
        put(trial, state.kept(iteration).to(new Phase.AtRung(WaitMode.PAUSED), nowNanos));
        effects.add(new Effect.CopyTrial(trial, order.donor(), order.point()));
    }

    private WaitMode waitMode(int trial) {
        if (trials.getOrFresh(trial).phase() instanceof Phase.AtRung(WaitMode mode)) return mode;
        throw new IllegalStateException("The scheduler has given an order for trial " + trial
                + ", which does not wait. Give at most one order for each waiting trial");
    }

    /** Starts or continues the next trial. Returns false if there is none. */
    private boolean startNext() {
        OptionalInt ready = firstReady();
        if (ready.isPresent()) start(ready.getAsInt());
        else if (nextFresh < trials.size()) start(nextFresh++);
        else return false;
        return true;
    }

    private OptionalInt firstReady() {
        if (tally.ready() == 0) return OptionalInt.empty();
        for (int trial = 0; trial < nextFresh; trial++) {
            if (trials.get(trial).phase() instanceof Phase.Ready) return OptionalInt.of(trial);
        }
        throw new InvariantViolation("no trial is in phase Ready, but the stored counts are " + tally);
    }

    private void start(int trial) {
        TrialState state = trials.get(trial);
        if (state.phase().isHeld()) {
            put(trial, state.to(new Phase.Running(nowNanos), nowNanos));
            effects.add(new Effect.ContinueTrial(trial, state.run()));
            return;
        }
        TrialState started = state.started(nowNanos);
        put(trial, started);
        effects.add(new Effect.StartTrial(trial, started.run(), started.attempt(), started.checkpoint()));
    }

    /** Ends the task of a waiting trial if its checkpoint is up to date, or if too many waiting trials keep their task. */
    private void releaseTask(int trial, int run) {
        TrialState state = trials.get(trial);
        if (state.run() != run || !state.phase().isHeld()) return;
        if (!state.isResumable() && tally.held() <= rules.limits().maxHeld()) return;
        Phase paused = state.phase() instanceof Phase.AtRung
                ? new Phase.AtRung(WaitMode.PAUSED)
                : new Phase.Ready(WaitMode.PAUSED);
        put(trial, state.to(paused, nowNanos));
        effects.add(new Effect.PauseTrial(trial, run));
    }

    private void close(Effect.Reason reason, String cause) {
        if (finished.isPresent()) return;
        for (int trial = 0; trial < trials.size(); trial++) {
            if (!trials.get(trial).hasEnded()) stop(trial, Ending.CANCELLED, cause);
        }
        planned = trials.size();
        nextFresh = planned;
        finish(reason);
    }

    private void finish(Effect.Reason reason) {
        finished = Optional.of(reason);
        effects.add(new Effect.Finish(reason));
    }

    /** Ends a trial, and its task if there is one. */
    private void stop(int trial, Ending ending, String cause) {
        TrialState state = trials.get(trial);
        if (state.phase().hasTask()) effects.add(new Effect.StopTrial(trial, state.run(), reason(ending, cause)));
        conclude(trial, ending, cause);
    }

    private void conclude(int trial, Ending ending, String cause) {
        put(trial, trials.get(trial).to(new Phase.Ended(ending, cause), nowNanos));
        effects.add(new Effect.Conclude(trial, ending, cause));
    }

    private static String reason(Ending ending, String cause) {
        return switch (ending) {
            case COMPLETED -> "it is complete";
            case PRUNED -> "the scheduler prefers other trials";
            case DIVERGED, SILENT, FAILED, LOST, TIMED_OUT, CANCELLED -> cause;
        };
    }

    private void put(int trial, TrialState state) {
        tally = tally.changed(trials.get(trial).phase(), state.phase());
        trials = trials.with(trial, state);
    }
}
