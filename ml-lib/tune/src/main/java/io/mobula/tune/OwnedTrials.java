package io.mobula.tune;

import io.mobula.api.ActorHandle;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.run.host.StepRelay;
import io.mobula.tune.exec.TaskId;
import io.mobula.tune.exec.TrialCall;
import io.mobula.tune.exec.TrialRunner;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.Checkpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs trials as tasks of this process, so they end with it. They report through one {@link ReportInbox}. */
final class OwnedTrials<C, M> implements TrialRunner<C> {
    private static final Logger LOG = LoggerFactory.getLogger(OwnedTrials.class);

    /** The pause before the next call to an inbox that is moving to another node. */
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    private enum Exchange {
        DUE,
        OPEN,
        PAUSED
    }

    private final String name;
    private final Listener sweep;
    private final ActorHandle<ReportInbox> inbox;
    private final TrialTasks<C, M> tasks;
    private final Optional<StepRelay> relay;
    private final Map<TaskId, ObjectRef<Void>> running = new HashMap<>();
    private List<Reply> replies = new ArrayList<>();
    private Exchange exchange = Exchange.DUE;

    OwnedTrials(SweepSetup<C, M> setup, Listener sweep) {
        this.name = setup.name();
        this.sweep = sweep;
        this.inbox = TrialTasks.startInbox(setup.mobula());
        this.tasks = new TrialTasks<>(setup, inbox, setup.mobula().task());
        this.relay = StepRelay.open(setup.mobula());
    }

    @Override
    public void open() {}

    @Override
    public void start(TaskId task, String id, int repeat, int attempt, Optional<Checkpoint> from, C config) {
        Assignment assignment = tasks.sized(new Assignment(task, id, repeat, attempt, from));
        ObjectRef<Void> ref = relay.isEmpty()
                ? tasks.start(assignment, config)
                : tasks.startInStep(assignment, config, relay.get().sender());
        running.put(task, ref);
        TrialTasks.whenEnded(ref, sweep, (_, error) -> {
            running.remove(task);
            sweep.ended(task, Optional.ofNullable(error).map(tasks::failure));
        });
    }

    @Override
    public void reply(TaskId task, TrialCall call, Optional<String> end) {
        replies.add(new Reply(task, call, end));
    }

    @Override
    public void answer(TaskId task, TrialCall call, SweepAnswer answer) {
        replies.add(new Reply(task, call, answer));
    }

    @Override
    public void cancel(TaskId task) {
        Objects.requireNonNull(running.get(task)).cancel();
    }

    @Override
    public void send() {
        List<Reply> sent = replies;
        if (exchange == Exchange.PAUSED || (exchange == Exchange.OPEN && sent.isEmpty())) return;
        replies = new ArrayList<>();
        if (exchange == Exchange.OPEN) {
            tasks.reply(sent);
            return;
        }
        exchange = Exchange.OPEN;
        TrialTasks.whenEnded(tasks.exchange(sent), sweep, (messages, error) -> {
            exchange = Exchange.DUE;
            if (error == null) messages.forEach(message -> message.passTo(sweep));
            else pause(error);
        });
    }

    /** If the inbox's node has died, messages may be lost. The trials repeat them. */
    private void pause(Throwable error) {
        if (!(error instanceof ActorUnavailableException || error instanceof ObjectLostException))
            throw new SweepException(
                    SweepException.Code.SWEEP_LOST,
                    name,
                    "cannot continue, because it lost the actor that receives its reports: " + error.getMessage()
                            + ". Keep the session open until results() has returned",
                    error);
        LOG.info("Sweep {} waits until its report inbox has restarted: {}", name, error.getMessage());
        exchange = Exchange.PAUSED;
        CompletableFuture.delayedExecutor(RETRY_PAUSE.toMillis(), TimeUnit.MILLISECONDS, sweep)
                .execute(() -> exchange = Exchange.DUE);
    }

    /** Waits only for a short time, because nothing depends on the inbox any more. */
    @Override
    public void close() {
        running.values().forEach(task -> task.cancel());
        try {
            tasks.close(replies);
        } catch (MobulaException e) {
            LOG.debug("The report inbox of sweep {} did not end by itself and is killed: {}", name, e.getMessage());
            inbox.kill();
        } finally {
            relay.ifPresent(StepRelay::close);
        }
    }
}
