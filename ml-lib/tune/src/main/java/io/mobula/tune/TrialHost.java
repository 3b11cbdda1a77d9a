package io.mobula.tune;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorFactory;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.PlacementException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SubmitLimit;
import io.mobula.run.AttachedRuns;
import io.mobula.run.host.Threads;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordJournal;
import io.mobula.tune.core.Event;
import io.mobula.tune.exec.TaskFailure;
import io.mobula.tune.exec.TaskId;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.HostSlot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The detached actor that owns the trials of a detached sweep on one node, and receives their reports. So a trial does
 * not depend on the process that steers the sweep.
 *
 * <p>The host obeys only the highest token that has claimed it. It keeps the end of a task until the sweep has saved
 * it. It ends by itself when its run has ended or no longer lists it.
 */
final class TrialHost<C, M> extends ReportInbox {
    private static final long TICK_MILLIS = 1_000;

    /** A task that cannot begin on this node for so long may go to any node, because other work fills this one. */
    private static final Duration NODE_WAIT = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(TrialHost.class);

    /**
     * Creates a host. The control log stores this record, so its name and components stay.
     *
     * @param slot the slot of the run that lists the host
     */
    record Factory(String sweep, String run, String slot, String node) implements ActorFactory<TrialHost<?, ?>> {
        @Override
        public TrialHost<?, ?> create() {
            Mobula mobula = Mobula.current();
            var data = new RunData(RunStorage.of(mobula), run);
            TrialHost<?, ?> host = new TrialHost<>(this, data, DetachedSweep.setup(mobula, sweep, data));
            Threads.start(host::watch);
            return host;
        }
    }

    /** An order of the sweep. */
    sealed interface Order {
        /** @param hasRoom whether the sweep's own trials leave room for this one on the host's node */
        record Start(Assignment assignment, Object config, boolean hasRoom) implements Order {}

        record Answer(Reply reply) implements Order {}

        record Cancel(TaskId task) implements Order {}

        /** Cancels the task if it still runs, and reports nothing more of it. */
        record Forget(TaskId task) implements Order {}
    }

    /**
     * A task that the host has when it is claimed.
     *
     * @param isEnding whether it has ended, or was told to
     */
    record Held(TaskId task, boolean isEnding) {}

    /** The answer to a claim. */
    record Claim(String node, List<Held> tasks) {}

    /** @param failure empty if the user's code has returned */
    record End(TaskId task, Optional<SentFailure> failure) {}

    /** A {@link TaskFailure} in a form that can be sent even if its exception cannot. */
    record SentFailure(Event.Failure kind, String text, boolean stopsSavedSweep, Failure error) {}

    /** @param isClosing whether the host's process should end, because its node is being drained */
    record News(List<TrialMessage> messages, List<End> ends, boolean isClosing) {}

    private static final class Task {
        final Order.Start order;
        final long startNanos = System.nanoTime();

        @Nullable
        ObjectRef<Void> ref;

        Optional<TrialMessage.Began> began = Optional.empty();
        Optional<End> end = Optional.empty();
        boolean isPinned;
        /** Whether the task was cancelled only to be submitted again for any node. */
        boolean isMoving;

        boolean isToldToEnd;

        Task(Order.Start order) {
            this.order = order;
            this.isPinned = order.hasRoom();
        }

        void cancel() {
            if (ref != null) ref.cancel();
        }
    }

    private final Factory identity;
    private final RunData data;
    private final Values values;
    private final ActorContext context = ActorContext.current();
    private final ActorHandle<ReportInbox> self = context.self(ReportInbox.class);
    private final TrialTasks<C, M> onThisNode;
    private final TrialTasks<C, M> onAnyNode;
    private final Map<TaskId, Task> tasks = new LinkedHashMap<>();
    private final List<End> unsentEnds = new ArrayList<>();
    private long token;
    private volatile boolean closed;

    private TrialHost(Factory identity, RunData data, SweepSetup<C, M> setup) {
        super(LONGEST);
        this.identity = identity;
        this.data = data;
        this.values = new Values(data.storage(), setup.options().space.classes());
        this.onThisNode = new TrialTasks<>(setup, self, setup.mobula().task().onNode(identity.node));
        this.onAnyNode = new TrialTasks<>(setup, self, setup.mobula().task().preferNode(identity.node));
    }

    /** Returns the tasks, and has their newest messages sent again, because the earlier process may not have saved them. */
    synchronized Claim claim(long next) {
        token = Math.max(token, next);
        check(next);
        reset();
        unsentEnds.clear();
        // A failure that has stopped the earlier process is not that of the trial, which therefore starts again.
        tasks.values()
                .removeIf(task -> task.end
                        .flatMap(End::failure)
                        .filter(SentFailure::stopsSavedSweep)
                        .isPresent());
        List<Held> held = new ArrayList<>();
        tasks.forEach((id, task) -> {
            task.began.ifPresent(super::began);
            task.end.ifPresent(unsentEnds::add);
            held.add(new Held(id, task.isToldToEnd || task.end.isPresent()));
        });
        return new Claim(identity.node, held);
    }

    synchronized void handle(long sender, List<Order> orders) {
        check(sender);
        SubmitLimit.exempt(() -> orders.forEach(this::handle));
    }

    /** Carries out the orders, and answers as soon as there is news, or after some seconds. */
    synchronized CompletionStage<News> poll(long sender, List<Order> orders) {
        handle(sender, orders);
        CompletionStage<List<TrialMessage>> messages = exchange(List.of());
        if (!unsentEnds.isEmpty()) wake();
        return messages.thenApply(arrived -> news(sender, arrived));
    }

    private synchronized News news(long sender, List<TrialMessage> messages) {
        check(sender);
        var news = new News(messages, List.copyOf(unsentEnds), context.isProcessEnding());
        unsentEnds.clear();
        return news;
    }

    @Override
    synchronized void began(TrialMessage.Began message) {
        find(message.task()).ifPresent(task -> task.began = Optional.of(message));
        super.began(message);
    }

    private void check(long sender) {
        if (sender != token) throw new IllegalStateException("another process has taken its trials over");
    }

    private Optional<Task> find(TaskId id) {
        return Optional.ofNullable(tasks.get(id));
    }

    private void handle(Order order) {
        switch (order) {
            case Order.Start start -> {
                var task = new Task(start);
                tasks.put(start.assignment().task(), task);
                submit(task);
            }
            case Order.Answer(Reply reply) -> {
                if (reply.verdict() == Reply.Verdict.END)
                    find(new TaskId(reply.trial(), reply.run())).ifPresent(task -> task.isToldToEnd = true);
                reply(List.of(reply));
            }
            case Order.Cancel(TaskId id) ->
                find(id).ifPresent(task -> {
                    task.isToldToEnd = true;
                    task.cancel();
                });
            case Order.Forget(TaskId id) -> {
                find(id).ifPresent(Task::cancel);
                tasks.remove(id);
            }
        }
    }

    @SuppressWarnings("unchecked") // the sweep has the same plan as this host
    private void submit(Task task) {
        TrialTasks<C, M> placed = task.isPinned ? onThisNode : onAnyNode;
        task.ref = placed.start(placed.sized(task.order.assignment()), (C) task.order.config());
        TrialTasks.whenEnded(
                task.ref,
                Threads::start,
                (_, error) -> ended(task, error, Optional.ofNullable(error).map(this::describe)));
    }

    private SentFailure describe(Throwable error) {
        TaskFailure failure = onAnyNode.failure(error);
        // Except for a missing node, these causes concern only this process.
        boolean isLost = failure.stopsSavedSweep() && !(error instanceof PlacementException);
        return new SentFailure(
                isLost ? Event.Failure.LOST : failure.kind(),
                failure.text(),
                error instanceof PlacementException,
                values.failure(identity.sweep, TaskFailure.thrown(error)));
    }

    private synchronized void ended(Task task, @Nullable Throwable error, Optional<SentFailure> failure) {
        TaskId id = task.order.assignment().task();
        if (closed || !tasks.containsKey(id)) return;
        boolean moves = task.isMoving || (task.isPinned && error instanceof PlacementException);
        task.isMoving = false;
        task.isPinned = false;
        if (moves && !task.isToldToEnd) {
            submit(task);
            return;
        }
        task.end = Optional.of(new End(id, failure));
        unsentEnds.add(task.end.get());
        wake();
    }

    private void watch() {
        for (Threads.pause(TICK_MILLIS); !closed; Threads.pause(TICK_MILLIS)) {
            moveWaitingTasks();
            try {
                if (!isNeeded()) self.kill();
            } catch (RuntimeException unavailable) {
                LOG.debug("Could not read run {}", identity.run, unavailable);
            }
        }
    }

    private synchronized void moveWaitingTasks() {
        for (Task task : tasks.values()) {
            if (!task.isPinned || task.began.isPresent() || System.nanoTime() - task.startNanos < NODE_WAIT.toNanos())
                continue;
            task.isMoving = true;
            task.cancel();
        }
    }

    private boolean isNeeded() {
        return data.get(identity.slot, HostSlot.class).isPresent()
                && new RunStore(RecordJournal.of(data.storage()))
                        .find(identity.run)
                        .map(RunStore.Stored::summary)
                        .filter(run -> !run.state().hasEnded() && !AttachedRuns.isAttached(run))
                        .isPresent();
    }

    @Override
    public synchronized void close() {
        closed = true;
        tasks.values().forEach(Task::cancel);
    }
}
