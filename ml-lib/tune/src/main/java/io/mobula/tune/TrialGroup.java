package io.mobula.tune;

import io.mobula.api.Mobula;
import io.mobula.api.error.ActorException;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.LostProcess;
import io.mobula.train.TrainException;
import io.mobula.train.TrainLoop;
import io.mobula.train.Trainer;
import io.mobula.train.Worker;
import io.mobula.train.collective.CollectiveException;
import io.mobula.tune.exec.TrialCall;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The workers of one trial. The trial's task leads them as a training run without restarts, because the sweep decides about those.
 *
 * @param each the resources of each worker
 */
record TrialGroup(String sweep, int size, Resources each) {

    /** Like any trial, a group waits for free resources without a limit, and only {@link Tuner#trialTimeout} ends a hang. */
    private static final Duration NO_LIMIT = ChronoUnit.FOREVER.getDuration();

    /** Runs the loop on all workers. Throws the exception that the task of a trial without workers would have thrown. */
    void run(String trial, TrainLoop<Boolean> loop) throws Exception {
        Trainer trainer = Trainer.workers(size)
                .resources(each)
                .timeout(NO_LIMIT)
                .startTimeout(NO_LIMIT)
                .display(Trainer.Display.NONE);
        try {
            var _ = trainer.fit(Mobula.current(), sweep + "-" + trial, worker -> runWorker(loop, worker));
        } catch (TrainException failed) {
            throw switch (failed.getCause()) {
                case CollectiveException wrong when wrong.reason() == CollectiveException.Reason.MISMATCH -> wrong;
                case CollectiveException _, ActorException _ ->
                    new SweepUnreachable(trial + " has lost a worker: " + failed.getCause(), failed);
                case Exception thrown -> thrown;
                case null, default -> failed;
            };
        }
    }

    private static Boolean runWorker(TrainLoop<Boolean> loop, Worker worker) throws Exception {
        try {
            return loop.run(worker);
        } catch (Exception thrown) {
            Optional<String> lost = LostProcess.in(thrown);
            if (lost.isEmpty()) throw thrown;
            throw new SweepUnreachable("Rank " + worker.rank() + " was lost: " + lost.get(), null);
        }
    }

    /** Waits for all workers, lets rank 0 send the report, and returns its reply to each. */
    static Reply report(Worker worker, TrialMessage.Reported report, Supplier<Reply> send) {
        worker.collective().barrier();
        Optional<Reply> own = worker.rank() == 0 ? Optional.of(send.get()) : Optional.empty();
        boolean ends = fromFirstRank(
                worker,
                own.filter(reply -> reply.verdict() == Reply.Verdict.END).isPresent());
        Optional<String> end = ends ? Optional.of("the sweep has told rank 0 to end") : Optional.empty();
        return own.orElseGet(() -> new Reply(report.task(), TrialCall.report(report.iteration()), end));
    }

    /** Gives all workers the value of rank 0. */
    static boolean fromFirstRank(Worker worker, boolean own) {
        double[] value = {own ? 1 : 0};
        worker.collective().broadcast(value, 0);
        return value[0] != 0;
    }
}
