package io.mobula.djl;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.NDScope;
import io.mobula.djl.DjlException.Code;
import io.mobula.djl.Parameters.Named;
import io.mobula.train.Worker;
import io.mobula.train.collective.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the parameters and the optimizer's state equal on all ranks: they start equal, and every rank applies the same
 * averaged gradients.
 */
final class Updates {
    /**
     * The result of a step on all ranks together.
     *
     * @param ranksWithBatch the number of ranks that had not run out of batches
     */
    record Outcome(Sum loss, int ranksWithBatch) {}

    private final Worker worker;
    private final Torch torch;
    private final Parameters parameters;
    private final OptimizerFields optimizer;
    private final Buckets buckets = new Buckets(Buckets.DEFAULT_VALUES);
    private long steps;

    Updates(Worker worker, Torch torch, Parameters parameters, OptimizerFields optimizer) {
        this.worker = worker;
        this.torch = torch;
        this.parameters = parameters;
        this.optimizer = optimizer;
    }

    void start(Optional<ModelState> checkpoint, NDManager manager) {
        Layout layout = parameters.layout().withOptimizer(optimizer.type());
        layout.requireSameOnAllRanks(worker.collective());
        if (checkpoint.isEmpty()) {
            HostMemory.edit(
                    parameters.all().stream().map(Named::array).toList(),
                    values -> buckets.broadcast(worker.collective(), values));
            return;
        }
        ModelState saved = checkpoint.get();
        saved.layout().withOptimizer(saved.optimizer().type()).requireCheckpointOf(layout);
        parameters.overwrite(saved.parameters());
        optimizer.restore(saved.optimizer(), parameters.all(), manager);
        steps = saved.steps();
    }

    long steps() {
        return steps;
    }

    /** The parameters of the next update. Call it before the forward pass: PyTorch refuses statistics that the program has unfrozen. */
    List<Named> trainable() {
        List<Named> trainable = parameters.trainable();
        if (trainable.isEmpty())
            throw new DjlException(
                    Code.MODEL_UNSUPPORTED,
                    "The model has no parameter that is not frozen. Call freezeParameters(false) on the blocks that"
                            + " should learn; DJL freezes a TorchScript model when it loads it.");
        return trainable;
    }

    /**
     * Averages the gradients of all ranks and applies them. Changes nothing if no rank had an example.
     *
     * @param own this rank's loss; empty if it has run out of batches
     */
    Outcome apply(List<Named> trainable, Optional<Sum> own) {
        Outcome outcome = exchangeLosses(trainable, own);
        Sum all = outcome.loss();
        if (all.examples() == 0) return outcome;
        if (!Double.isFinite(all.value()))
            throw new DjlException(
                    Code.DIVERGED,
                    "The loss of step " + (steps + 1) + " is " + all.value()
                            + ". Lower the learning rate, and check the data for values that are not finite.");
        try (var _ = new NDScope()) {
            try {
                update(trainable, (float) own.orElse(Sum.NONE).examples() / all.examples());
            } finally {
                optimizer.arrays().forEach(NDScope::unregister); // the first update of a parameter creates them
            }
        }
        steps++;
        return outcome;
    }

    private Outcome exchangeLosses(List<Named> trainable, Optional<Sum> own) {
        Sum loss = own.orElse(Sum.NONE);
        long hash = trainable.stream().map(Named::name).toList().hashCode();
        double[] sums = {loss.value(), (double) loss.examples(), own.isPresent() ? 1 : 0, (double) hash};
        worker.collective().allReduce(sums, Op.SUM);
        if ((long) sums[3] != hash * worker.size())
            throw new DjlException(
                    Code.MODELS_DIFFER,
                    "The ranks have frozen different parameters in step " + (steps + 1) + "; rank " + worker.rank()
                            + " trains " + trainable.size() + " of "
                            + parameters.all().size()
                            + ". Freeze the same parameters on all ranks.");
        return new Outcome(new Sum(sums[0], (long) sums[1]), (int) sums[2]);
    }

    private void update(List<Named> trainable, float weight) {
        List<NDArray> gradients = trainable.stream().map(Updates::gradient).toList();
        if (worker.size() > 1) {
            List<NDArray> shared = new ArrayList<>(gradients);
            parameters.statistics().forEach(statistic -> shared.add(statistic.array()));
            HostMemory.edit(shared, values -> buckets.average(worker.collective(), values, weight));
        }
        for (int i = 0; i < trainable.size(); i++) {
            optimizer.update(trainable.get(i), gradients.get(i));
            torch.clearGradient(trainable.get(i).array());
        }
    }

    /** DJL returns zeros for a parameter that no batch of this rank has reached. */
    private static NDArray gradient(Named parameter) {
        NDArray gradient = parameter.array().getGradient();
        return gradient.isSparse() ? gradient.toDense() : gradient;
    }

    ModelState state() {
        List<Tensor> values = parameters.copy();
        values.forEach(this::requireNumbers);
        return new ModelState(steps, values, optimizer.copy(parameters.all()));
    }

    /** A finite loss can have a gradient that is NaN. Only the loss of a further step would show it. */
    private void requireNumbers(Tensor parameter) {
        for (float value : parameter.values()) {
            if (Float.isNaN(value))
                throw new DjlException(
                        Code.DIVERGED,
                        "Parameter " + parameter.name() + " is NaN after step " + steps
                                + ". Lower the learning rate, and check the loss for roots or logarithms of 0.");
        }
    }

    void close() {
        optimizer.arrays().forEach(NDArray::close);
    }
}
