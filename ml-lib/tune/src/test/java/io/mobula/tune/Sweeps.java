package io.mobula.tune;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Trace;
import java.util.List;
import java.util.function.Consumer;

/** Sessions and trainables for tests of whole sweeps. */
final class Sweeps {
    private Sweeps() {}

    record Config(
            @LogUniform(min = 1e-3, max = 1) double rate,
            @Choice({1, 2, 3, 4}) int width) {}

    record Epoch(int epoch, double score) {}

    /** A simulated model. Its accuracy depends only on its configuration and the number of steps. */
    record Model(int steps, double knowledge) {
        static Model empty() {
            return new Model(0, 0);
        }

        static Model after(int steps, Config config) {
            return steps == 0 ? empty() : after(steps - 1, config).step(config);
        }

        Model step(Config config) {
            return new Model(steps + 1, knowledge + config.rate() * config.width() / (steps + 1));
        }
    }

    /** Trains for the given number of epochs, with a checkpoint after each. */
    static Trainable<Config, Epoch> learning(int epochs) {
        return (config, trial) -> {
            Model model = trial.checkpoint(Model.class).orElseGet(Model::empty);
            for (int epoch = trial.iteration(); epoch < epochs; epoch++) {
                model = model.step(config);
                trial.report(new Epoch(epoch, model.knowledge()), model);
            }
        };
    }

    /** Has the results of {@link #learning}, but computes each epoch from nothing. */
    static Trainable<Config, Epoch> stateless(int epochs) {
        return (config, trial) -> {
            for (int epoch = trial.iteration(); epoch < epochs; epoch++) {
                Model model = Model.after(epoch + 1, config);
                trial.report(new Epoch(epoch, model.knowledge()), model);
            }
        };
    }

    /** Like {@link #learning}, but never reads its checkpoint. It trains a captured model in place. */
    static Trainable<Config, Epoch> forgetful(int epochs) {
        Model[] model = {Model.empty()};
        return (config, trial) -> {
            for (int epoch = trial.iteration(); epoch < epochs; epoch++) {
                model[0] = model[0].step(config);
                trial.report(new Epoch(epoch, model[0].knowledge()), model[0]);
            }
        };
    }

    /** Like {@link #learning}, and notes each epoch. The epoch with this number among all waits for the word "go". */
    static Trainable<Config, Epoch> traced(int epochs, Trace trace, int held) {
        return (config, trial) -> {
            Model model = trial.checkpoint(Model.class).orElseGet(Model::empty);
            for (int epoch = trial.iteration(); epoch < epochs; epoch++) {
                if (trace.note("epoch") == held) trace.hold("held");
                model = model.step(config);
                trial.report(new Epoch(epoch, model.knowledge()), model);
            }
        };
    }

    /** All of the results that does not depend on times or nodes. */
    static List<List<?>> outcome(Results<Config, Epoch> results) {
        return results.all().stream()
                .<List<?>>map(
                        r -> List.of(r.id(), r.status(), r.config(), r.reports(), r.value(), r.attempts(), r.held()))
                .toList();
    }

    static int reports(Results<?, ?> results) {
        return results.all().stream()
                .mapToInt(result -> result.reports().size())
                .sum();
    }

    static Tuner<Config, Epoch> tuner() {
        return Tuner.over(SearchSpace.of(Config.class))
                .maximize(Epoch::score)
                .seed(7)
                .display(Display.NONE);
    }

    /** Runs a test with each kind of session that needs no cluster. */
    static void everywhere(Consumer<Mobula> test) {
        for (ConnectOptions options : new ConnectOptions[] {ConnectOptions.embedded(), ConnectOptions.strict()}) {
            try (Mobula mobula = Mobula.connect(options)) {
                test.accept(mobula);
            }
        }
    }
}
