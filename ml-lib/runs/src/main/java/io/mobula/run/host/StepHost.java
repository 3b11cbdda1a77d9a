package io.mobula.run.host;

import io.mobula.api.Action;
import io.mobula.api.ActorContext;
import io.mobula.api.ActorFactory;
import io.mobula.api.Mobula;
import io.mobula.api.TaskBuilder;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SubmitLimit;
import io.mobula.api.spi.Tracer;
import io.mobula.api.spi.Unlisted;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Demand;
import io.mobula.run.core.Order;
import io.mobula.run.core.StepTable;
import io.mobula.run.core.Wait;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordJournal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor that owns a program's steps on one node. It submits each as a task to its own process, so a step depends on
 * no other process, and gets the resources, the context and the output of any task.
 */
@Unlisted
final class StepHost implements AutoCloseable {
    private static final long TICK_MILLIS = 100;

    /** The host asks whether its project is at a limit when no step could begin for this time. */
    private static final long STALLED_MILLIS = 2_000;
    /** After this time without a poll, the host checks that a decider can still find it. */
    private static final long UNPOLLED_MILLIS = 30_000;

    /** Less than the lowest value of {@code durable.unclaimed}. */
    private static final long CLAIM_MILLIS = 20_000;

    private static final Logger LOG = LoggerFactory.getLogger(StepHost.class);
    /** The hosts of this process by name; a task finds its host here. */
    private static final Map<String, StepHost> IN_PROCESS = new ConcurrentHashMap<>();

    /**
     * Creates a host on its node.
     *
     * @param stream the journal's entry for this host, which is also its name in this process
     */
    record Factory(String stream, String node) implements ActorFactory<StepHost> {
        @Override
        public StepHost create() {
            var host = new StepHost(this);
            IN_PROCESS.put(stream, host);
            Threads.start(host::watch);
            Threads.start(host::protectResults);
            return host;
        }
    }

    /** The task of one launch. In another process, which replaces that of the host, it does nothing. */
    private record Start(String host, long ticket) implements Action {
        @Override
        public void run() throws Exception {
            StepHost found = IN_PROCESS.get(host);
            if (found != null) found.execute(ticket);
        }
    }

    private final Factory identity;
    private final Mobula mobula = Mobula.current();
    private final ActorContext context = ActorContext.current();
    private final RunStorage storage = RunStorage.of(mobula);
    private final RecordRoom room = new RecordRoom(storage::checkRoomForRecords, this::results);
    private final Tracer tracer = Tracer.of(mobula);
    private final StepTable<Work, Result> table = new StepTable<>(new Tasks());
    private final Map<Long, HostedStep> steps = new HashMap<>();
    private final Map<AttemptId, String> progress = new HashMap<>();
    private @Nullable CompletableFuture<HostReport> poll;
    private long polledMillis = now();
    private boolean toldClosing;

    /** The last time at which a step began, or the project's limit was read. */
    private long movedMillis = now();

    private Optional<String> projectLimit = Optional.empty();
    private Map<String, Wait> unsaved = Map.of();
    private Map<String, Wait> toldUnsaved = Map.of();
    private volatile boolean closed;

    private StepHost(Factory identity) {
        this.identity = identity;
    }

    synchronized Optional<List<AttemptId>> claim(long token) {
        Optional<List<AttemptId>> held = table.claim(token);
        if (held.isPresent()) {
            toldClosing = false;
            toldUnsaved = Map.of();
            answer(HostReport.REPLACED);
        }
        return held;
    }

    synchronized void handle(long token, List<Order<Work>> orders) {
        long nowMillis = now();
        SubmitLimit.exempt(() -> orders.forEach(order -> table.handle(token, order, nowMillis)));
        report();
    }

    /** Completes when the host has something to report. */
    synchronized CompletableFuture<HostReport> poll(long token) {
        if (!table.accepts(token)) return CompletableFuture.completedFuture(HostReport.REPLACED);
        var next = new CompletableFuture<HostReport>();
        poll = next;
        polledMillis = now();
        report();
        return next;
    }

    private void execute(long ticket) throws Exception {
        HostedStep step;
        synchronized (this) {
            if (!table.begin(ticket, now())) return;
            step = Objects.requireNonNull(steps.get(ticket));
            step.begin(now());
            movedMillis = now();
            projectLimit = Optional.empty();
        }
        step.run(storage, room, tracer, ending -> end(ticket, ending));
    }

    private synchronized void end(long ticket, Ending ending) {
        HostedStep step = steps.remove(ticket);
        if (step == null) return;
        table.end(ticket, step.result(ending), now());
        report();
    }

    private void report() {
        if (poll == null || closed) return;
        boolean closing = context.isProcessEnding();
        if (!table.hasReports() && progress.isEmpty() && closing == toldClosing && unsaved.equals(toldUnsaved)) return;
        toldUnsaved = unsaved;
        toldClosing = closing;
        answer(new HostReport(
                closing ? HostReport.Status.CLOSING : HostReport.Status.OPEN,
                Map.copyOf(progress),
                table.takeReports(),
                unsaved));
        progress.clear();
    }

    private void answer(HostReport report) {
        CompletableFuture<HostReport> waiting = poll;
        poll = null;
        if (waiting != null) waiting.complete(report);
    }

    private void watch() {
        storage.beforeClose(this::close);
        while (!closed) {
            Threads.pause(TICK_MILLIS);
            if (isStalled()) setProjectLimit(storage.projectLimit());
            tick(now());
            if (isUnpolled()) endIfForgotten();
        }
    }

    /** Claims the files of results that wait for the journal, because files that no record names are deleted in time. */
    private void protectResults() {
        for (Threads.pause(CLAIM_MILLIS); !closed; Threads.pause(CLAIM_MILLIS)) {
            try {
                for (Result result : results())
                    if (result.ending() instanceof Ending.Succeeded(Value value)) {
                        var _ = storage.claim(value.saved());
                    }
            } catch (RuntimeException unavailable) {
                LOG.debug("Could not claim the results of {}", identity.stream(), unavailable);
            }
        }
    }

    private synchronized List<Result> results() {
        return table.results();
    }

    private synchronized boolean isStalled() {
        return !storage.isEmbedded()
                && now() - movedMillis >= STALLED_MILLIS
                && !steps.values().stream().allMatch(HostedStep::hasBegun);
    }

    private synchronized void setProjectLimit(Optional<String> reason) {
        projectLimit = reason;
        movedMillis = now();
    }

    private synchronized void tick(long nowMillis) {
        var waits = new HashMap<String, Wait>();
        for (HostedStep step : steps.values())
            if (!step.hasBegun()) projectLimit.ifPresent(why -> waits.put(step.id.run(), new Wait.ForProject(why)));
        table.tick(context.isProcessEnding() ? Long.MAX_VALUE : nowMillis);
        Map.copyOf(steps).forEach((ticket, step) -> {
            if (step.unsaved != null) waits.put(step.id.run(), step.unsaved);
            step.progress(nowMillis).ifPresent(lines -> progress.merge(step.id, lines, String::concat));
            step.refusal().ifPresent(failure -> {
                if (table.begin(ticket, nowMillis)) end(ticket, new Ending.Failed(failure));
            });
            step.check(nowMillis).ifPresent(failure -> end(ticket, new Ending.Failed(failure)));
        });
        unsaved = Map.copyOf(waits);
        report();
    }

    private synchronized boolean isUnpolled() {
        if (storage.isEmbedded() || now() - polledMillis < UNPOLLED_MILLIS) return false;
        polledMillis = now();
        return true;
    }

    /**
     * Ends this host if the journal does not list it. A decider may start a host just after its successor has found
     * that host missing, and no decider would end it.
     */
    private void endIfForgotten() {
        Threads.start(() -> {
            try {
                if (RecordJournal.of(storage).find(identity.stream()).isEmpty())
                    context.self(StepHost.class).kill();
            } catch (RuntimeException unavailable) {
                LOG.debug("Could not look up {} in the journal", identity.stream(), unavailable);
            }
        });
    }

    @Override
    public void close() {
        closed = true;
        IN_PROCESS.remove(identity.stream());
        List<HostedStep> left;
        synchronized (this) {
            left = List.copyOf(steps.values());
            left.forEach(step -> step.stop(Failure.cancelled(step.id.path()), now()));
        }
        left.forEach(step -> step.task.cancel()); // at once, because the session may be closed next
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Turns launches into tasks. A task that fails before it begins, other than for a quota, leaves its attempt to be given back in time. */
    private final class Tasks implements StepTable.Effects<Work> {
        private record Options(String label, Demand demand, TaskBuilder builder) {}

        /** The options of the latest launch; the items of a map all have the same. */
        private @Nullable Options last;

        @Override
        public void start(long ticket, AttemptId id, Work work) {
            steps.put(ticket, new HostedStep(id, work, options(work).submit(new Start(identity.stream(), ticket))));
        }

        @Override
        public void stop(long ticket) {
            HostedStep step = Objects.requireNonNull(steps.get(ticket));
            step.callOff(Failure.cancelled(step.id.path()), now());
            if (!step.hasBegun()) steps.remove(ticket);
        }

        private TaskBuilder options(Work work) {
            if (last == null
                    || !last.label().equals(work.label())
                    || !last.demand().equals(work.demand())) {
                TaskBuilder task = mobula.task()
                        .name(work.label())
                        .resources(new Resources(work.demand().amounts()))
                        .maxRetries(0);
                last = new Options(
                        work.label(), work.demand(), storage.isEmbedded() ? task : task.onNode(identity.node()));
            }
            return last.builder();
        }
    }
}
