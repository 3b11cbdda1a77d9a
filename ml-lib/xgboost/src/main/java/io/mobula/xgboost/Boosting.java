package io.mobula.xgboost;

import io.mobula.api.resource.Resources;
import io.mobula.train.MemoryBudget;
import io.mobula.train.Worker;
import io.mobula.train.collective.Collective;
import io.mobula.train.feature.EncodedData;
import io.mobula.tune.Trial;
import io.mobula.tune.TrialStopped;
import io.mobula.xgboost.BoostingException.Code;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import ml.dmlc.xgboost4j.java.XGBoostError;

/**
 * Trains one XGBoost model: on all ranks of a training run together, or in one trial of a sweep.
 *
 * {@snippet :
 * Boosting boosting = Boosting.of(Map.of("objective", "binary:logistic", "max_depth", 6)).rounds(500).earlyStopping(20);
 * Model model = Trainer.workers(2).retry(Retry.times(3))
 *     .<Model>fit(mobula, "churn", worker -> boosting.train(worker,
 *         training.get().shard(worker.rank(), worker.size()),
 *         validation.get().shard(worker.rank(), worker.size())))
 *     .value();
 * }
 *
 * <p>Each round is reported as a {@link Round}. Checkpoints are {@code byte[]} in XGBoost's own format, which
 * {@link Model#of} reads. After a restart or a pause, the training continues from the last one.
 *
 * <p>Immutable: each option method returns a new object. A lambda may capture it.
 *
 * <p>Failure: {@link BoostingException}.
 */
public final class Boosting {
    private static final Schedule DEFAULT = new Schedule(100, OptionalInt.empty(), 10);

    private final Map<String, List<String>> parameters;
    private final Schedule schedule;

    private Boosting(Map<String, List<String>> parameters, Schedule schedule) {
        this.parameters = parameters;
        this.schedule = schedule;
    }

    /**
     * @param parameters XGBoost's own, such as {@code objective} and {@code max_depth}. {@code eval_metric} may be a
     *     list. The training refuses a parameter that XGBoost would ignore
     */
    public static Boosting of(Map<String, ?> parameters) {
        return new Boosting(Parameters.of(parameters), DEFAULT);
    }

    /** The largest number of rounds, including those of a checkpoint. Default 100. */
    public Boosting rounds(int count) {
        return with(new Schedule(positive("rounds", count), schedule.patience(), schedule.checkpointEvery()));
    }

    /**
     * Ends the training when this many rounds after the best one have not improved the main metric on the validation
     * rows. The returned model and each checkpoint are then the model of the best round so far, and a trial reports that
     * round, see {@link Round}. Default: off.
     */
    public Boosting earlyStopping(int rounds) {
        var patience = OptionalInt.of(positive("earlyStopping", rounds));
        return with(new Schedule(schedule.rounds(), patience, schedule.checkpointEvery()));
    }

    /** The number of rounds between checkpoints. The last round always has one. Default 10. */
    public Boosting checkpointEvery(int rounds) {
        return with(new Schedule(schedule.rounds(), schedule.patience(), positive("checkpointEvery", rounds)));
    }

    private Boosting with(Schedule next) {
        return new Boosting(parameters, next);
    }

    private static int positive(String option, int rounds) {
        if (rounds < 1) throw new IllegalArgumentException(option + "(" + rounds + "): it must be 1 or more");
        return rounds;
    }

    /**
     * Trains together with the other ranks, each on its own rows, and returns the same model on all. All ranks must call
     * it with the same options. XGBoost gets as many threads as the rank has CPUs, unless {@code nthread} is set. If all
     * ranks share a machine, rank 0 trains on the rows of all, with the CPUs of all.
     *
     * <p>Security: ranks on several machines exchange histograms over XGBoost's own connections, without TLS or authentication.
     */
    public Model train(Worker worker, Rows training, Rows validation) throws IOException, InterruptedException {
        NativeLibrary.load();
        Optional<OneMachine> together = OneMachine.of(worker);
        Resources resources = together.map(OneMachine::resources).orElse(worker.resources());
        Optional<byte[]> checkpoint = worker.checkpoint(byte[].class);
        try (var thread = new NativeThread("xgboost-rank-" + worker.rank())) {
            var run = new Training(
                    thread,
                    MemoryBudget.of(resources),
                    Parameters.withDefaults(parameters, resources.amount(Resources.CPU)),
                    training,
                    validation);
            DataShape.check(run.shape().gather(worker.collective()));
            if (together.isPresent()) {
                run.gather(worker.collective());
                if (worker.rank() > 0) return together.get().follow();
            }
            ModelKind kind = run.check(schedule, checkpoint);
            Optional<Collective> ranks = Optional.empty();
            if (worker.size() > 1 && together.isEmpty()) {
                RabitGroup.join(worker, thread);
                ranks = Optional.of(worker.collective());
            }
            return trainRounds(run.open(schedule, kind, checkpoint, ranks, worker.size()), worker, together);
        } catch (XGBoostError e) {
            RabitGroup.throwIfPeerLost(e);
            throw failed(e);
        }
    }

    /**
     * Trains in a trial of a sweep, whose scheduler may stop or pause it after any round. XGBoost gets as many threads
     * as the trial has CPUs, unless {@code nthread} is set.
     */
    public Model train(Trial<Round> trial, Rows training, Rows validation) throws IOException, InterruptedException {
        NativeLibrary.load();
        Optional<byte[]> checkpoint = trial.checkpoint(byte[].class);
        try (var thread = new NativeThread("xgboost-" + trial.id())) {
            var run = new Training(
                    thread,
                    MemoryBudget.ofMachine(),
                    Parameters.withDefaults(parameters, trial.threads()),
                    training,
                    validation);
            DataShape.check(List.of(run.shape()));
            return trainRounds(
                    run.open(schedule, run.check(schedule, checkpoint), checkpoint, Optional.empty(), 1), trial);
        } catch (XGBoostError e) {
            throw failed(e);
        }
    }

    /**
     * Trains together with the other ranks on encoded rows, with the names of their features and their categories. Pass
     * all rows: each rank fetches only its own share.
     */
    public Model train(Worker worker, EncodedData training, EncodedData validation)
            throws IOException, InterruptedException {
        return train(worker, share(training, worker), share(validation, worker));
    }

    private static Rows share(EncodedData data, Worker worker) {
        return NamedRows.of(data.share(worker.rank(), worker.size()), data.encoder());
    }

    /** Trains in a trial on encoded rows, with the names of their features and their categories. */
    public Model train(Trial<Round> trial, EncodedData training, EncodedData validation)
            throws IOException, InterruptedException {
        return train(trial, Rows.of(training), Rows.of(validation));
    }

    /** After a round without a checkpoint, the next one starts during the report. */
    private static Model trainRounds(GrowingModel model, Worker worker, Optional<OneMachine> together)
            throws XGBoostError, IOException, InterruptedException {
        Optional<Future<Supplier<Round>>> started = Optional.empty();
        while (!model.hasEnded()) {
            Round round = model.finish(started.orElseGet(model::start));
            Optional<byte[]> checkpoint = model.isCheckpointDue() ? Optional.of(model.result()) : Optional.empty();
            started = checkpoint.isPresent() ? Optional.empty() : Optional.of(model.start());
            if (together.isPresent()) together.get().announce(round, checkpoint);
            if (checkpoint.isPresent()) worker.report(round, checkpoint.get());
            else worker.report(round);
        }
        byte[] result = model.result();
        if (together.isPresent()) together.get().announceEnd(result);
        return Model.of(result);
    }

    /** Any report may be the last, and the sweep ranks the trial by that one. So each describes the result so far. */
    private static Model trainRounds(GrowingModel model, Trial<Round> trial) throws XGBoostError, InterruptedException {
        while (!model.hasEnded()) {
            Round round = model.describeResult(model.finish(model.start()));
            if (model.isCheckpointDue()) trial.report(round, model.result());
            else {
                try {
                    trial.report(round);
                } catch (TrialStopped stopped) {
                    trial.addCheckpoint(model.result());
                    throw stopped;
                }
            }
        }
        return Model.of(model.result());
    }

    private static BoostingException failed(XGBoostError error) {
        return NativeLibrary.failure(Code.XGBOOST_FAILED, "XGBoost could not train", error);
    }
}
