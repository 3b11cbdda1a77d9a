package io.mobula.xgboost;

import io.mobula.api.Gpus;
import io.mobula.train.MemoryBudget;
import io.mobula.train.collective.Collective;
import io.mobula.xgboost.BoostingException.Code;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads and checks the rows and parameters of one rank or one trial. All its native memory belongs to its {@link NativeThread}. */
final class Training {
    private static final Logger LOG = LoggerFactory.getLogger(Training.class);

    private final NativeThread thread;
    /** Only the machine limits a training. Exceeding a smaller reservation works, and causes a warning. */
    private final MemoryBudget budget;

    /** Has the device from {@link #check} on. */
    private Map<String, List<String>> parameters;

    private final Optional<String> encoderHash;
    private DMatrix training;
    private DMatrix validation;

    /** Loads the rows on the calling thread, where their code can use the session. */
    Training(
            NativeThread thread,
            MemoryBudget budget,
            Map<String, List<String>> parameters,
            Rows training,
            Rows validation)
            throws IOException {
        this.thread = thread;
        this.budget = budget;
        this.parameters = parameters;
        this.encoderHash = NamedRows.encoderHash(training);
        if (encoderHash.isPresent()
                && !NamedRows.encoderHash(validation).orElse(encoderHash.get()).equals(encoderHash.get()))
            throw DataShape.otherEncoder("The validation rows have another encoder than the training rows");
        MemoryNeed.checkCopy(List.of(training, validation), MemoryBudget.ofMachine());
        this.training = load(training, Round.TRAINING);
        this.validation = load(validation, Round.VALIDATION);
    }

    private DMatrix load(Rows rows, String purpose) throws IOException {
        try {
            DMatrix matrix = rows.toMatrix();
            thread.adopt(matrix::dispose);
            return matrix;
        } catch (XGBoostError e) {
            throw NativeLibrary.failure(Code.XGBOOST_BAD_DATA, "XGBoost could not read the " + purpose + " rows", e);
        }
    }

    /** Moves the rows of all ranks to rank 0. At the other ranks, this object has no further use. */
    void gather(Collective ranks) throws XGBoostError {
        training = gather(ranks, training);
        validation = gather(ranks, validation);
    }

    private DMatrix gather(Collective ranks, DMatrix own) throws XGBoostError {
        Optional<DMatrix> all = GatheredRows.gather(ranks, own);
        all.ifPresent(matrix -> thread.adopt(matrix::dispose));
        return all.orElse(own);
    }

    DataShape shape() throws XGBoostError {
        List<String> names = List.of(training.getFeatureNames());
        Optional<String> other = ModelKind.otherName(List.of(validation.getFeatureNames()), names);
        if (other.isPresent()) throw DataShape.otherColumns("The validation rows have " + other.get());
        return new DataShape(
                training.rowNum(),
                validation.rowNum(),
                NativeBooster.columns(training),
                NativeBooster.columns(validation),
                names.isEmpty() ? 0 : names.hashCode());
    }

    /**
     * Checks the parameters, the memory and the checkpoint. It runs before the ranks connect, so that no rank waits in XGBoost for
     * one that has failed.
     */
    ModelKind check(Schedule schedule, Optional<byte[]> checkpoint) throws XGBoostError, InterruptedException {
        List<Integer> gpus = Gpus.current().numbers();
        parameters = thread.call(() -> DeviceChoice.apply(parameters, gpus, this::isUsable));
        return thread.call(() -> {
            ModelKind kind = checkParameters();
            if (checkpoint.isPresent()) checkModel(checkpoint.get(), kind, schedule.rounds());
            return kind;
        });
    }

    /** Without CUDA or a driver, XGBoost either fails or changes the device to the CPU. */
    private boolean isUsable(String device) {
        try (var probe = NativeBooster.create(training)) {
            probe.set(Map.of("device", List.of(device)));
            return probe.configuration().text("device").equals(device);
        } catch (XGBoostError withoutCuda) {
            return false;
        }
    }

    private ModelKind checkParameters() {
        try (var probe = NativeBooster.create(training)) {
            probe.set(parameters);
            probe.describeFeatures(training);
            if (encoderHash.isPresent()) probe.setAttribute(ModelKind.ENCODER, encoderHash.get());
            Parameters.refuseIneffective(parameters);
            Configuration configuration = probe.configuration();
            Parameters.refuseUnused(parameters.keySet(), configuration);
            var need = new MemoryNeed(MatrixSize.of(training), MatrixSize.of(validation), configuration);
            need.check(MemoryBudget.ofMachine());
            need.warning(budget).ifPresent(LOG::warn);
            return ModelKind.of(probe);
        } catch (XGBoostError e) {
            throw NativeLibrary.failure(Code.XGBOOST_BAD_PARAMETER, "XGBoost refused a parameter", e);
        }
    }

    private static void checkModel(byte[] checkpoint, ModelKind wanted, int maxRounds) {
        List<String> differences;
        try (var saved = NativeBooster.create()) {
            saved.load(checkpoint);
            differences = ModelKind.of(saved).differencesFrom(wanted);
            if (saved.rounds() > maxRounds)
                differences.add(saved.rounds() + " rounds, more than rounds(" + maxRounds + ")");
        } catch (XGBoostError e) {
            throw otherModel("it is not a model of XGBoost", e);
        }
        if (!differences.isEmpty()) throw otherModel("it has " + String.join(", and ", differences), null);
    }

    private static BoostingException otherModel(String reason, @Nullable Exception cause) {
        return new BoostingException(
                Code.XGBOOST_OTHER_MODEL,
                "The checkpoint cannot be continued: " + reason
                        + ". Use its data and parameters, or start under another name.",
                cause);
    }

    /**
     * Returns the model from which the rounds start.
     *
     * @param ranks empty if this process has all rows
     * @param shares the number of ranks that have brought rows
     */
    GrowingModel open(
            Schedule schedule, ModelKind kind, Optional<byte[]> checkpoint, Optional<Collective> ranks, int shares)
            throws XGBoostError, InterruptedException {
        var evaluation = new Evaluation(training, validation, parameters, ranks, shares);
        var model = new GrowingModel(thread, schedule, kind, training, evaluation);
        model.open(checkpoint);
        return model;
    }
}
