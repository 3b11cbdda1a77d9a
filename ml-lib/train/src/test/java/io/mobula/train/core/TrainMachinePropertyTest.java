package io.mobula.train.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.api.spi.rule.Step;
import io.mobula.train.core.Failure.Kind;
import io.mobula.train.core.Failure.Remedy;
import io.mobula.train.core.TrainEvent.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Simulates a cluster with random delays and failures. It carries out the effects, and checks the invariants of the package at each one. */
class TrainMachinePropertyTest {
    private static final int RUNS = 3_000;
    private static final int MOST_EVENTS = 20_000;
    /** Mixes the seed, because generators with consecutive seeds start with almost the same numbers. */
    private static final long SCATTERED = 0x9e3779b97f4a7c15L;

    private static final long SECOND = 1_000_000_000L;

    @Test
    void theInvariantsHoldInEveryRun() {
        int done = 0;
        int failed = 0;
        int restarted = 0;
        int resizes = 0;
        int freeLosses = 0;
        for (long seed = 0; seed < RUNS; seed++) {
            var world = new World(seed);
            TrainState end = world.run();
            if (end instanceof TrainState.Done) done++;
            else failed++;
            if (end.history().attempt() > 1) restarted++;
            resizes += world.resizes;
            freeLosses += world.freeLosses;
            assertEquals(world.attempts - 1 - world.resizes, end.history().restarts(), "seed " + seed);
        }
        assertTrue(resizes > RUNS / 10 && freeLosses > RUNS / 10, resizes + " resizes, " + freeLosses + " losses");
        assertTrue(
                done > RUNS / 10 && failed > RUNS / 10 && restarted > RUNS / 10,
                done + " done, " + failed + " failed, " + restarted + " restarted");
        assertEquals(List.of(), TrainMachine.MOVES.untaken());
    }

    @Test
    void aSeedGivesTheSameRunTwice() {
        for (long seed = 0; seed < 50; seed++) {
            var one = new World(seed);
            var other = new World(seed);
            one.run();
            other.run();
            assertEquals(one.story, other.story);
        }
    }

    /** The simulated cluster. */
    private static final class World {
        private final long seed;
        private final Random random;
        private final boolean elastic;
        private int ranks;
        private final int restarts;
        private final int steps;
        private final TrainMachine machine;
        /** Events that were sent and not yet delivered, of all attempts. */
        private final List<TrainEvent> onTheWay = new ArrayList<>();

        private final List<String> story = new ArrayList<>();
        private long now = SECOND;
        private long committed;

        /** The number of the attempt that has workers; 0 if none has. */
        private int live;

        private int attempts;
        private final Set<Integer> runningRanks = new TreeSet<>();
        private final Set<Integer> waitingRanks = new TreeSet<>();
        private final List<Long> stepOf = new ArrayList<>();
        private final Set<Integer> reported = new TreeSet<>();
        private long due;
        private boolean over;
        private boolean aborting;
        /** Whether the loops of the current attempt have begun, and whether they were then asked to resize. */
        private boolean looping;

        private boolean resizeWanted;
        private boolean dismissed;
        private int resizes;
        private int retries;
        private int freeLosses;
        private int lossesInARow;

        World(long seed) {
            this.seed = seed;
            this.random = new Random(seed * SCATTERED);
            this.ranks = 1 + random.nextInt(4);
            this.elastic = random.nextBoolean();
            this.restarts = random.nextInt(4);
            this.steps = random.nextInt(6);
            this.machine = new TrainMachine(new Plan(
                    elastic ? Plan.Group.ELASTIC : Plan.Group.FIXED,
                    Plan.CheckpointRanks.RANK_0,
                    new RetryRule(restarts, List.of(), SECOND, 2, 0, Long.MAX_VALUE),
                    new Plan.Limits(30 * SECOND, 60 * SECOND, 10 * SECOND)));
        }

        TrainState run() {
            Step<TrainState, TrainEffect> step = machine.begin(0, now);
            step.effects().forEach(this::perform);
            TrainState state = step.state();
            for (int i = 0; !over && i < MOST_EVENTS; i++) {
                TrainEvent event = next();
                step = machine.next(state, event, now);
                story.add(event + " → " + step);
                state = step.state();
                step.effects().forEach(this::perform);
            }
            check(over, "the run does not end");
            return state;
        }

        private void check(boolean holds, String invariant) {
            assertTrue(holds, () -> "seed " + seed + ": " + invariant + "\n" + String.join("\n", story));
        }

        private TrainEvent next() {
            now += random.nextInt(3) * SECOND / 2;
            act();
            if (onTheWay.isEmpty() || random.nextInt(10) == 0) return new TrainEvent.Tick();
            TrainEvent event = onTheWay.get(random.nextInt(onTheWay.size()));
            // Some events are delivered twice, and some after the end of their attempt.
            if (random.nextInt(20) != 0) onTheWay.remove(event);
            // A commit counts once its event is delivered, unless a new attempt has already started from an earlier
            // step.
            if (event instanceof TrainEvent.Committed(int attempt, long step)
                    && attempt == attempts
                    && step > committed) {
                committed = step;
                lossesInARow = 0;
            }
            if (event instanceof TrainEvent.ResizeWanted(int attempt, String _) && attempt == live && looping)
                resizeWanted = true;
            return event;
        }

        /** Lets a running rank reach its next report, end, or die. */
        private void act() {
            if (elastic && live > 0 && random.nextInt(20) == 0) onTheWay.add(new TrainEvent.ResizeWanted(live, "room"));
            for (int rank : new ArrayList<>(runningRanks)) {
                if (random.nextInt(60) == 0) {
                    leave(rank, new TrainEvent.WorkerFailed(live, rank, failure(rank, Kind.PRIMARY)));
                } else if (aborting && random.nextInt(3) == 0) {
                    leave(rank, new TrainEvent.WorkerFailed(live, rank, failure(rank, Kind.COLLATERAL)));
                } else if (!waitingRanks.contains(rank) && random.nextInt(3) == 0) {
                    advance(rank);
                }
            }
        }

        private void advance(int rank) {
            long next = stepOf.get(rank) + 1;
            if (next > steps) {
                leave(rank, new TrainEvent.WorkerEnded(live, rank));
                return;
            }
            waitingRanks.add(rank);
            reported.add(rank);
            boolean offers = rank == 0 && next % 2 == 0;
            onTheWay.add(new TrainEvent.Reported(live, rank, next, offers ? Content.CHECKPOINT : Content.METRICS));
        }

        private void leave(int rank, TrainEvent event) {
            runningRanks.remove(rank);
            onTheWay.add(event);
        }

        private Failure failure(int rank, Kind kind) {
            Remedy remedy =
                    random.nextInt(10) == 0 ? Remedy.NONE : random.nextBoolean() ? Remedy.RESTART : Remedy.REGROUP;
            return new Failure(kind, OptionalInt.of(rank), "rank " + rank, remedy);
        }

        private void perform(TrainEffect effect) {
            check(!over || effect instanceof TrainEffect.Dispose, "an order after the end: " + effect);
            switch (effect) {
                case TrainEffect.ReserveGroup(int attempt) -> {
                    check(live == 0, "two attempts at once");
                    check(attempt == ++attempts && retries <= restarts, "more attempts than allowed");
                    check(!dismissed || committed == due, "a resize has lost a step");
                    if (elastic) ranks = 1 + random.nextInt(4);
                    looping = false;
                    resizeWanted = false;
                    dismissed = false;
                    live = attempt;
                    aborting = false;
                    onTheWay.add(
                            random.nextInt(20) == 0
                                    ? new TrainEvent.GroupRefused(attempt, failure(0, Kind.PRIMARY))
                                    : new TrainEvent.GroupReserved(attempt, ranks));
                }
                case TrainEffect.StartWorkers(int attempt) -> {
                    check(attempt == live, "workers of another attempt");
                    for (int rank = 0; rank < ranks; rank++) {
                        boolean starts = random.nextInt(30) != 0;
                        if (starts) onTheWay.add(new TrainEvent.WorkerReady(attempt, rank, "node"));
                        else if (random.nextBoolean())
                            onTheWay.add(new TrainEvent.WorkerFailed(attempt, rank, failure(rank, Kind.PRIMARY)));
                    }
                }
                case TrainEffect.RunLoops(int attempt, long from) -> {
                    check(attempt == live, "loops of another attempt");
                    check(from == committed, "a start from step " + from + ", committed is " + committed);
                    runningRanks.clear();
                    waitingRanks.clear();
                    reported.clear();
                    stepOf.clear();
                    for (int rank = 0; rank < ranks; rank++) {
                        runningRanks.add(rank);
                        stepOf.add(from);
                    }
                    due = from + 1;
                    looping = true;
                }
                case TrainEffect.CommitCheckpoint(int attempt, long step) -> {
                    check(attempt == live && step == due, "a commit of step " + step);
                    check(reported.size() == ranks, "a commit before all reported");
                    if (random.nextInt(30) == 0) {
                        onTheWay.add(new TrainEvent.CommitFailed(attempt, step, failure(0, Kind.COLLATERAL)));
                    } else {
                        onTheWay.add(new TrainEvent.Committed(attempt, step));
                    }
                }
                case TrainEffect.ReleaseRanks(int attempt, long step) -> {
                    check(attempt == live && step == due, "a release from step " + step);
                    check(reported.size() == ranks, "a release before all reported");
                    check(step % 2 == 1 || committed == step, "a release before the commit");
                    check(step % 2 == 1 || !resizeWanted, "a checkpoint was not used for the resize");
                    waitingRanks.clear();
                    reported.clear();
                    for (int rank = 0; rank < ranks; rank++) stepOf.set(rank, step);
                    due = step + 1;
                }
                case TrainEffect.DismissRanks(int attempt, long step, String _) -> {
                    check(attempt == live && step == due && committed == step, "dismissed without a checkpoint");
                    check(resizeWanted, "dismissed without a reason");
                    dismissed = true;
                    aborting = true;
                    resizes++;
                }
                case TrainEffect.Abort(int attempt, Failure _) -> {
                    check(attempt == live, "an abort of another attempt");
                    aborting = true;
                }
                case TrainEffect.TellFailure(int attempt, Failure cause) -> {
                    check(attempt == live, "the end of another attempt");
                    check(!dismissed, "a failure of dismissed ranks");
                    if (elastic && cause.remedy() == Remedy.REGROUP && lossesInARow < Plan.FREE_LOSSES) {
                        lossesInARow++;
                        freeLosses++;
                    } else retries++;
                }
                case TrainEffect.Dispose(int attempt) -> {
                    check(attempt == live, "another attempt disposed of");
                    live = 0;
                    runningRanks.clear();
                }
                case TrainEffect.Finish() -> {
                    check(due > steps && runningRanks.isEmpty(), "finished while ranks run");
                    over = true;
                }
                case TrainEffect.GiveUp(Failure cause) -> {
                    check(live == 0, "given up with workers alive");
                    check(cause.remedy() == Remedy.NONE || retries == restarts + 1, "given up with restarts left");
                    over = true;
                }
            }
        }
    }
}
