package io.mobula.examples.digits;

import io.mobula.api.Retry;
import io.mobula.examples.digits.TrainStep.Trained;
import io.mobula.examples.digits.TuneStep.Tuned;
import io.mobula.workflow.Workflow;
import java.net.URI;

/** The workflow: finds the best configuration, trains it, checks the model, and serves it. */
final class Pipeline {
    static final String TUNE = "tune";
    static final String TRAIN = "train";
    static final String CHECK = "check";
    static final String SERVE = "serve";

    /** A model with a lower accuracy on the held-out images is not served. */
    static final double LEAST_ACCURACY = 0.8;

    /**
     * The input of the workflow.
     *
     * @param seed fixes the split of the data, the configurations, and all training
     */
    record Params(long seed, int trials) {}

    /**
     * The result of the workflow.
     *
     * @param accuracy share of the held-out images that the model classifies correctly
     */
    record Outcome(Tuned tuned, Trained trained, double accuracy, URI uri) {}

    static final Workflow<Params, Outcome> DIGITS = Workflow.durable("digits", Params.class, (w, params) -> {
        Digits digits = w.task("load", () -> Digits.load(params.seed()));
        Tuned tuned = w.task(TUNE, () -> TuneStep.run(digits, params));
        Trained trained = w.task(TRAIN, () -> TrainStep.run(digits.known(), tuned.config(), params.seed()));
        // A second check would give the same answer.
        double accuracy = w.task(CHECK).retry(Retry.none()).run(() -> check(trained.network(), digits.heldOut()));
        URI uri = w.task(SERVE, () -> ServeStep.run(trained.network()));
        return new Outcome(tuned, trained, accuracy, uri);
    });

    private Pipeline() {}

    /** Returns the accuracy, or fails the run if it is too low. */
    static double check(Network network, Digits heldOut) {
        double accuracy = network.score(heldOut).accuracy();
        if (accuracy >= LEAST_ACCURACY) return accuracy;
        throw new IllegalStateException(Text.format(
                "The model is not served: its accuracy is %.4f, below %.2f. Try another seed, or more trials",
                accuracy, LEAST_ACCURACY));
    }
}
