package io.mobula.xgboost;

import io.mobula.xgboost.BoostingException.Code;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;
import org.jspecify.annotations.Nullable;

/**
 * A booster in training, and its <i>result</i>: the model that the training would return if it ended now. With early
 * stopping that is the model of the best round.
 *
 * <p>A checkpoint holds only the result. A training that continues from it repeats the rounds after the best one,
 * without reports.
 *
 * <p>Thread safety: only the thread of the loop. It makes all native calls through the {@link NativeThread}.
 */
final class GrowingModel {
    /** The attribute of a checkpoint that holds the {@link BestRound}. */
    private static final String BEST = "mobula_best_round";
    /** The attribute with the number of rounds that were trained. Without it, the saved rounds count. */
    private static final String TRAINED = "mobula_trained_rounds";

    private final NativeThread thread;
    private final Schedule schedule;
    private final ModelKind kind;
    private final DMatrix training;
    private final Evaluation evaluation;
    private final NativeBooster booster;

    private int trained;
    private BestRound best = BestRound.NONE;
    /** The evaluation of the result; null before the first one. */
    private @Nullable Round ofResult;
    /** The result, if later rounds change its weights, so that cutting the booster would not restore it. */
    private Optional<byte[]> copy = Optional.empty();

    GrowingModel(NativeThread thread, Schedule schedule, ModelKind kind, DMatrix training, Evaluation evaluation)
            throws XGBoostError, InterruptedException {
        this.thread = thread;
        this.schedule = schedule;
        this.kind = kind;
        this.training = training;
        this.evaluation = evaluation;
        this.booster = thread.call(() -> thread.own(NativeBooster.create(evaluation.matrices())));
    }

    /** Starts without trees, or from the checkpoint. All ranks must call this method. */
    void open(Optional<byte[]> checkpoint) throws XGBoostError, InterruptedException {
        int rounds = thread.call(() -> {
            if (checkpoint.isPresent()) load(checkpoint.get());
            else booster.describeFeatures(training);
            booster.set(evaluation.parameters());
            booster.configuration(); // applies the parameters, also if no round is left to train
            return booster.rounds();
        });
        if (schedule.stopsEarly() && rounds > 0) {
            best = BestRound.NONE; // the rows or the metric may have changed
            note(thread.call(() -> evaluation.measure(booster, kind, rounds)).get());
            if (hasEnded()) return;
        }
        for (int number = rounds + 1; number <= trained; number++) {
            int repeated = number;
            thread.call(() -> boost(repeated));
        }
    }

    private void load(byte[] checkpoint) throws XGBoostError {
        byte[] start = checkpoint;
        try (var saved = NativeBooster.create()) {
            saved.load(checkpoint);
            int rounds = saved.rounds();
            int noted = saved.attribute(TRAINED).map(Integer::parseInt).orElse(0);
            trained = Math.min(schedule.rounds(), Math.max(rounds, noted));
            best = saved.attribute(BEST).map(BestRound::decode).orElse(BestRound.NONE);
            // A training without early stopping has saved all rounds.
            if (schedule.stopsEarly() && kind.canBeCut() && best.number() > 0 && best.number() < rounds)
                start = cut(saved);
        }
        booster.load(start);
    }

    boolean hasEnded() {
        return schedule.endsAfter(trained, best);
    }

    boolean isCheckpointDue() {
        return schedule.savesAfter(trained, best);
    }

    /** Starts the next round. Pass the outcome to {@link #finish}. */
    Future<Supplier<Round>> start() {
        int number = trained + 1;
        return thread.start(() -> evaluation.measure(boost(number), kind, number));
    }

    private NativeBooster boost(int number) throws XGBoostError {
        booster.boost(number, training);
        return booster;
    }

    /** Waits for the round, and returns its evaluation. */
    Round finish(Future<Supplier<Round>> started) throws XGBoostError, InterruptedException {
        Round round = NativeThread.await(started).get();
        trained = round.round();
        note(round);
        return round;
    }

    private void note(Round round) throws XGBoostError, InterruptedException {
        best = best.after(round);
        if (!schedule.stopsEarly() || best.number() != round.round()) return;
        if (!Double.isFinite(round.validation()))
            throw new BoostingException(
                    Code.XGBOOST_BAD_DATA,
                    "earlyStopping cannot find the best round: the " + round.metric() + " of the validation rows is "
                            + round.validation() + " after round " + round.round()
                            + ". Check their labels, and that they have all classes.");
        ofResult = round;
        if (!kind.canBeCut()) copy = Optional.of(thread.call(booster::toBytes));
    }

    /** The report that describes the result after this round. */
    Round describeResult(Round latest) {
        return ofResult == null ? latest : ofResult.withLatest(latest);
    }

    /** The result in XGBoost's format. No round may be under way. */
    byte[] result() throws XGBoostError, InterruptedException {
        return thread.call(() -> {
            if (!schedule.stopsEarly()) return save(booster);
            if (copy.isEmpty()) return cut(booster);
            try (var copied = NativeBooster.create()) {
                copied.load(copy.get());
                return save(copied);
            }
        });
    }

    private byte[] cut(NativeBooster whole) throws XGBoostError {
        try (NativeBooster first = whole.first(best.number())) {
            return save(first);
        }
    }

    private byte[] save(NativeBooster model) throws XGBoostError {
        model.setAttribute(BEST, best.encode());
        model.setAttribute(TRAINED, Integer.toString(trained));
        if (kind.encoder().isPresent())
            model.setAttribute(ModelKind.ENCODER, kind.encoder().get());
        return model.toBytes();
    }
}
