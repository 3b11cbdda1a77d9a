package io.mobula.mixed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.cluster.Until;
import io.mobula.tune.Display;
import io.mobula.tune.Results;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Sweep;
import io.mobula.tune.Trainable;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import io.mobula.tune.Uniform;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A sweep of two trials. A round is one iteration, which ends with a checkpoint. */
final class SweepWorkload implements Workload {
    private static final int TRIALS = 2;

    private final Gate gate;
    private final Sweep<Config, Score> sweep;

    record Config(@Uniform(min = 1, max = 2) double rate) {
        double next(double state) {
            return rate * state + 1;
        }
    }

    record Score(double value) {}

    private SweepWorkload(Mobula mobula, Path folder, Tuner<Config, Score> tuner) throws IOException {
        gate = Gate.in(folder, TRIALS);
        sweep = tuner.start(mobula, gate.toString(), trainable(gate));
    }

    /** A sweep on the node that loses only its executors. */
    static SweepWorkload plain(Mobula mobula, Path folder) throws IOException {
        return new SweepWorkload(
                mobula,
                folder.resolve("trials"),
                tuner("node=" + Round.EXECUTORS.victim().orElseThrow()));
    }

    /** A saved sweep on the two nodes that are killed. */
    static SweepWorkload saved(Mobula mobula, Path folder) throws IOException {
        return new SweepWorkload(
                mobula,
                folder.resolve("saved-trials"),
                tuner("node!=" + Round.EXECUTORS.victim().orElseThrow()).resume());
    }

    private static Tuner<Config, Score> tuner(String selector) {
        return Tuner.over(SearchSpace.of(Config.class))
                .maximize(Score::value)
                .trials(TRIALS)
                .concurrency(TRIALS)
                .seed(7)
                .resources(Resources.cpus(0.1).where(selector))
                .maxRetries(RETRIES)
                .display(Display.NONE);
    }

    private static Trainable<Config, Score> trainable(Gate gate) {
        return (config, trial) -> {
            double state = trial.checkpoint(Double.class).orElse(1.0);
            for (Round round : Round.ALL.subList(trial.iteration(), Round.ALL.size())) {
                state = config.next(state);
                gate.pass(round, trial.number());
                trial.report(new Score(state), state);
            }
        };
    }

    @Override
    public List<Gate> gates() {
        return List.of(gate);
    }

    @Override
    public void finish(Round round, Set<Long> killed) throws Exception {
        Until.value(
                "all " + gate + " report",
                LIMIT,
                sweep::soFar,
                trials -> trials.stream().allMatch(trial -> trial.reports().size() > round.number()));
    }

    @Override
    public void check() throws Exception {
        Until.holds("the sweep ends", LIMIT, sweep::isDone);
        Results<Config, Score> results = sweep.results();
        assertEquals(TRIALS, results.all().size());
        var best = results.best();
        for (var trial : results.all()) {
            assertEquals(TrialStatus.COMPLETED, trial.status(), trial.cause());
            assertEquals(
                    Stream.iterate(1.0, trial.config()::next)
                            .skip(1)
                            .limit(Round.ALL.size())
                            .map(Score::new)
                            .toList(),
                    trial.reports());
            assertTrue(trial.last().value() <= best.last().value());
        }
        assertEquals(Optional.of(best.last().value()), best.checkpoint(Double.class));
        gate.assertNoFinishedRoundWasRepeated();
    }

    @Override
    public void throwIfFailed() {
        if (sweep.isDone()) assertEquals(List.of(), sweep.results().failures());
    }
}
