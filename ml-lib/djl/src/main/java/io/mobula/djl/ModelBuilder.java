package io.mobula.djl;

import ai.djl.Device;
import ai.djl.MalformedModelException;
import ai.djl.Model;
import ai.djl.engine.EngineException;
import ai.djl.engine.StandardCapabilities;
import ai.djl.ndarray.types.DataType;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.training.initializer.Initializer;
import ai.djl.training.loss.Loss;
import ai.djl.training.optimizer.Optimizer;
import ai.djl.training.optimizer.Sgd;
import io.mobula.api.Gpus;
import io.mobula.api.resource.Resources;
import io.mobula.djl.DjlException.Code;
import io.mobula.djl.Parameters.Named;
import io.mobula.train.Worker;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The options of a {@link ParallelModel}. Get a builder from {@link ParallelModel#on}, and build one model with it. */
public final class ModelBuilder {
    /** Gives an empty model its block: by {@link Model#setBlock}, or by {@link Model#load} from a file. */
    @FunctionalInterface
    public interface Setup extends Serializable {
        /** Create arrays, such as pretrained weights, with the model's manager. */
        void apply(Model model) throws IOException, MalformedModelException;
    }

    private final Worker worker;
    private final Torch torch;
    private @Nullable Loss loss;
    private Optimizer optimizer = Optimizer.adam().build();
    private OptionalLong seed = OptionalLong.empty();
    private int threads;
    private Supplier<Optional<ModelState>> start;

    ModelBuilder(Worker worker, Torch torch) {
        this.worker = worker;
        this.torch = torch;
        this.threads = Math.max(1, (int) worker.resources().amount(Resources.CPU));
        this.start = () -> worker.checkpoint(ModelState.class);
    }

    /** The loss function. It must return the mean over a batch, as those of DJL do. Required. */
    public ModelBuilder loss(Loss loss) {
        this.loss = loss;
        return this;
    }

    /** A new optimizer. Default: Adam with a learning rate of 0.001. */
    public ModelBuilder optimizer(Optimizer optimizer) {
        this.optimizer = optimizer;
        return this;
    }

    /**
     * Makes the initial parameters and the random numbers of each step repeatable, also after a restart. Default: they
     * differ in each attempt.
     *
     * <p>Cost: PyTorch has one generator in a process, so ranks that share a JVM take turns in the forward pass.
     */
    public ModelBuilder seed(long seed) {
        this.seed = OptionalLong.of(seed);
        return this;
    }

    /** The number of threads of PyTorch's operations. Default: the whole CPUs of the rank, at least 1. */
    public ModelBuilder threads(int threads) {
        if (threads < 1) throw new IllegalArgumentException(threads + " threads: there must be 1 or more");
        this.threads = threads;
        return this;
    }

    /**
     * The state to continue from, or empty for a new start. Use it if your checkpoint holds more than the model's
     * state. Default: the run's last checkpoint, which must be a {@link ModelState}.
     */
    public ModelBuilder from(Optional<ModelState> state) {
        this.start = () -> state;
        return this;
    }

    /** Like {@link #build(Setup, Shape...)}, for a block without pretrained weights. */
    public ParallelModel build(Block block, Shape... inputs) {
        return build(model -> model.setBlock(block), inputs);
    }

    /**
     * Creates the model, and initialises the parameters that have no values yet. Then all ranks take the state of the
     * checkpoint, or else the parameters of rank 0. All ranks must call this method.
     *
     * <p>Failure: {@link DjlException} if the model is too large or unsupported, or differs from that of rank 0 or of
     * the checkpoint.
     *
     * @param inputs the shapes of the model's inputs, with any batch size
     */
    public ParallelModel build(Setup setup, Shape... inputs) {
        Loss chosenLoss = Objects.requireNonNull(loss, "The model has no loss function: call loss(…) before build");
        var fields = new OptimizerFields(optimizer);
        var seeds = new Seeds(seed, worker.rank());
        Model model = Djl.engine().newModel("model", device());
        try {
            torch.enter(threads);
            try (var _ = seeds.turn(0)) {
                initialise(model, setup, inputs, fields);
            }
            var parameters = new Parameters(model.getBlock());
            var updates = new Updates(worker, torch, parameters, fields);
            updates.start(start.get(), model.getNDManager());
            var buffers = new ScriptBuffers(torch, model.getBlock(), worker.size());
            return new ParallelModel(worker, torch, new Passes(torch, model, chosenLoss, seeds, buffers), updates);
        } catch (RuntimeException | Error e) {
            model.close();
            torch.leave();
            throw e;
        }
    }

    private static Device device() {
        Gpus gpus = Gpus.current();
        if (gpus.isEmpty()) return Device.cpu();
        if (Djl.engine().hasCapability(StandardCapabilities.CUDA))
            return Device.gpu(gpus.numbers().getFirst());
        LoggerFactory.getLogger(ModelBuilder.class)
                .warn(
                        "Training on the CPU, because this build of PyTorch cannot use {}. Use a native library with CUDA, and check the driver",
                        gpus);
        return Device.cpu();
    }

    private void initialise(Model model, Setup setup, Shape[] inputs, OptimizerFields fields) {
        try {
            setup.apply(model);
            Block block = Objects.requireNonNull(model.getBlock(), "The model has no block: call setBlock or load");
            // SGD fills its table only if it has momentum.
            var limit = new MemoryLimit(worker.resources(), optimizer instanceof Sgd ? 0 : fields.tableCount());
            for (Named each : Parameters.listOf(block)) countMemory(each, limit);
            block.initialize(model.getNDManager(), DataType.FLOAT32, inputs);
        } catch (IOException e) {
            throw new UncheckedIOException("The model cannot be read: " + e, e);
        } catch (MalformedModelException e) {
            throw new DjlException(
                    Code.MODEL_UNSUPPORTED,
                    "DJL cannot load the model: " + e.getMessage() + ". Check that the file belongs to this block.",
                    e);
        } catch (EngineException e) {
            throw MemoryLimit.explain(e, "The model").orElseThrow(() -> e);
        }
    }

    /** The size of a new parameter is known only when its initialiser is called, just before it is allocated. */
    private static void countMemory(Named each, MemoryLimit limit) {
        Parameter parameter = each.parameter();
        Initializer initializer = parameter.getInitializer();
        if (parameter.isInitialized()) {
            count(each, each.array().getShape(), limit);
        } else if (initializer != null) {
            parameter.setInitializer((manager, shape, type) -> {
                count(each, shape, limit);
                return initializer.initialize(manager, shape, type);
            });
        }
    }

    private static void count(Named each, Shape shape, MemoryLimit limit) {
        if (each.parameter().requiresGradient()) limit.addTrainable(each.name(), shape.size());
        else limit.addFrozen(each.name(), shape.size());
    }
}
