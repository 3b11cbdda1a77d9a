package io.mobula.xgboost;

import io.mobula.xgboost.BoostingException.Code;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;
import org.jspecify.annotations.Nullable;

/** The rounds of one rank or one trial. All its native memory belongs to its {@link NativeThread}. */
final class Training {
    /** The attribute of a checkpoint that holds the {@link BestRound}. */
    private static final String BEST = "mobula_best_round";

    private final NativeThread thread;
    private final Map<String, List<String>> parameters;
    private final DMatrix training;
    private final DMatrix validation;

    /** Loads the rows on the calling thread, where their code can use the session. */
    Training(NativeThread thread, Map<String, List<String>> parameters, Rows training, Rows validation)
            throws IOException {
        this.thread = thread;
        this.parameters = parameters;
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

    DataShape shape() throws XGBoostError {
        return new DataShape(
                training.rowNum(),
                validation.rowNum(),
                NativeBooster.columns(training),
                NativeBooster.columns(validation));
    }

    /**
     * Checks the parameters and the checkpoint. It runs before the ranks connect, so that no rank waits in XGBoost for
     * one that has failed.
     */
    ModelKind check(Optional<byte[]> checkpoint) throws XGBoostError, InterruptedException {
        return thread.call(() -> {
            ModelKind kind = checkParameters();
            if (checkpoint.isPresent()) checkModel(checkpoint.get(), kind);
            return kind;
        });
    }

    private ModelKind checkParameters() {
        try (var probe = NativeBooster.create(training)) {
            probe.set(parameters);
            probe.describeFeatures(training);
            Parameters.refuseUnused(parameters.keySet(), probe.configuration());
            return ModelKind.of(probe);
        } catch (XGBoostError e) {
            throw NativeLibrary.failure(Code.XGBOOST_BAD_PARAMETER, "XGBoost refused a parameter", e);
        }
    }

    private static void checkModel(byte[] checkpoint, ModelKind wanted) {
        List<String> differences;
        try (var saved = NativeBooster.create()) {
            saved.load(checkpoint);
            differences = ModelKind.of(saved).differencesFrom(wanted);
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
     * Trains from the checkpoint until the schedule ends.
     *
     * @param reports gets each round on the calling thread, with a checkpoint if one is due
     */
    Model run(
            Schedule schedule, ModelKind kind, Optional<byte[]> checkpoint, BiConsumer<Round, Optional<byte[]>> reports)
            throws XGBoostError, InterruptedException {
        NativeBooster booster = thread.call(() -> open(checkpoint));
        int done = thread.call(booster::rounds);
        BestRound best = thread.call(() -> booster.attribute(BEST))
                .map(BestRound::decode)
                .orElse(BestRound.NONE);
        while (!schedule.endsAfter(done, best)) {
            int number = ++done;
            Round round = thread.call(() -> booster.boost(number, training, validation));
            best = best.after(round);
            reports.accept(
                    round, schedule.savesAfter(number, best) ? Optional.of(save(booster, best)) : Optional.empty());
        }
        int kept = kind.hasTrees() ? schedule.keptAfter(done, best) : done;
        return Model.of(thread.call(kept == done ? booster::toBytes : () -> cut(booster, kept)));
    }

    private NativeBooster open(Optional<byte[]> checkpoint) throws XGBoostError {
        NativeBooster booster = thread.own(NativeBooster.create(training, validation));
        if (checkpoint.isPresent()) booster.load(checkpoint.get());
        else booster.describeFeatures(training);
        booster.set(parameters);
        booster.configuration(); // applies the parameters, also if no round is left to train
        return booster;
    }

    private byte[] save(NativeBooster booster, BestRound best) throws XGBoostError, InterruptedException {
        return thread.call(() -> {
            booster.setAttribute(BEST, best.encode());
            return booster.toBytes();
        });
    }

    private static byte[] cut(NativeBooster booster, int rounds) throws XGBoostError {
        try (NativeBooster first = booster.first(rounds)) {
            return first.toBytes();
        }
    }
}
