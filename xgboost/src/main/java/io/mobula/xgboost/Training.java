package io.mobula.xgboost;

import io.mobula.train.MemoryBudget;
import io.mobula.xgboost.BoostingException.Code;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rounds of one rank or one trial. All its native memory belongs to its {@link NativeThread}. */
final class Training {
    private static final Logger LOG = LoggerFactory.getLogger(Training.class);
    /** The attribute of a checkpoint that holds the {@link BestRound}. */
    private static final String BEST = "mobula_best_round";

    /** When the next round starts after a report without a checkpoint. */
    enum NextRound {
        /** For a training that may be told to stop at any report. */
        AFTER_REPORT,
        DURING_REPORT
    }

    private final NativeThread thread;
    /** Only the machine limits a training. Exceeding a smaller reservation works, and causes a warning. */
    private final MemoryBudget budget;

    private final Map<String, List<String>> parameters;
    private final DMatrix training;
    private final DMatrix validation;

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

    DataShape shape() throws XGBoostError {
        return new DataShape(
                training.rowNum(),
                validation.rowNum(),
                NativeBooster.columns(training),
                NativeBooster.columns(validation));
    }

    /**
     * Checks the parameters, the memory and the checkpoint. It runs before the ranks connect, so that no rank waits in XGBoost for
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
            Schedule schedule,
            NextRound next,
            ModelKind kind,
            Optional<byte[]> checkpoint,
            BiConsumer<Round, Optional<byte[]>> reports)
            throws XGBoostError, InterruptedException {
        NativeBooster booster = thread.call(() -> open(checkpoint));
        int done = thread.call(booster::rounds);
        BestRound best = thread.call(() -> booster.attribute(BEST))
                .map(BestRound::decode)
                .orElse(BestRound.NONE);
        Optional<Future<Round>> started = Optional.empty();
        while (!schedule.endsAfter(done, best)) {
            int number = ++done;
            Round round = NativeThread.await(started.orElseGet(() -> start(booster, number)));
            best = best.after(round);
            boolean saves = schedule.savesAfter(number, best);
            started = !saves && next == NextRound.DURING_REPORT
                    ? Optional.of(start(booster, number + 1))
                    : Optional.empty();
            reports.accept(round, saves ? Optional.of(save(booster, best)) : Optional.empty());
        }
        int kept = kind.hasTrees() ? schedule.keptAfter(done, best) : done;
        return Model.of(thread.call(kept == done ? booster::toBytes : () -> cut(booster, kept)));
    }

    private Future<Round> start(NativeBooster booster, int number) {
        return thread.start(() -> booster.boost(number, training, validation));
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
