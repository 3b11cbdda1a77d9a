package io.mobula.examples.digits;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.tune.Display;
import io.mobula.tune.Result;
import io.mobula.tune.Results;
import io.mobula.tune.Scheduler;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Searches for the best configuration by successive halving. The best third of the trials continues after 3 epochs, and
 * a third of those after 9.
 */
final class TuneStep {
    static final String SWEEP = "digits";
    static final int FIRST_RUNG = 3;
    private static final int REDUCTION = 3;

    /** One trial in the summary. */
    record TrialRow(String trial, String state, Config config, int epochs, double accuracy) {}

    /**
     * The result of the tuning stage.
     *
     * @param nodes the number of trial tasks that each node ran; a trial that paused or lost its node has several
     * @param traffic the objects that the step's process has exchanged with others
     */
    record Tuned(
            List<TrialRow> trials,
            long stopped,
            String best,
            Config config,
            Map<String, Long> nodes,
            @JsonIgnore Cluster.Traffic traffic) {}

    private TuneStep() {}

    /** The definition of the sweep. A program that watches the sweep needs it too. */
    static Tuner<Config, Epoch> tuner(Pipeline.Params params) {
        return Tuner.over(SearchSpace.of(Config.class))
                .maximize(Epoch::accuracy)
                .trials(params.trials())
                .scheduler(Scheduler.asha(Learner.EPOCHS, FIRST_RUNG, REDUCTION))
                .seed(params.seed());
    }

    static Tuned run(Digits digits, Pipeline.Params params) {
        Mobula mobula = Mobula.current();
        ObjectRef<Digits> data = mobula.put(digits);
        long seed = params.seed();
        Results<Config, Epoch> results = tuner(params)
                .resume() // if this step runs again, the trials continue from their checkpoints
                .display(Display.NONE)
                .fit(mobula, SWEEP, (config, trial) -> {
                    Digits train = data.get().train();
                    Digits validation = data.get().validation();
                    Network network =
                            trial.checkpoint(Network.class).orElseGet(() -> Network.random(config.width(), seed));
                    Learner learner = new Learner(network, train, config, WorkerGroup.Single.WORKER, seed);
                    while (trial.iteration() < Learner.EPOCHS) {
                        learner.epoch(trial.iteration());
                        trial.report(network.score(validation), network);
                    }
                });
        return tuned(results, mobula.cluster().traffic());
    }

    private static Tuned tuned(Results<Config, Epoch> results, Cluster.Traffic traffic) {
        Result<Config, Epoch> best = results.best();
        return new Tuned(
                results.all().stream().map(TuneStep::row).toList(),
                results.all().stream()
                        .filter(trial -> trial.status() == TrialStatus.STOPPED)
                        .count(),
                best.id(),
                best.config(),
                results.all().stream()
                        .flatMap(trial -> trial.nodes().stream())
                        .collect(Collectors.groupingBy(node -> node, TreeMap::new, Collectors.counting())),
                traffic);
    }

    private static TrialRow row(Result<Config, Epoch> trial) {
        return new TrialRow(
                trial.id(),
                trial.status().word(),
                trial.config(),
                trial.reports().size(),
                trial.value().orElse(0));
    }
}
