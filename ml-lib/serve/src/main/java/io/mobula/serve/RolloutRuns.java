package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SubmitLimit;
import io.mobula.api.spi.rule.Step;
import io.mobula.run.RolloutNames;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.record.RecordJournal;
import io.mobula.serve.RolloutWorkflow.Decision;
import io.mobula.serve.RolloutWorkflow.Verdict;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.FleetEffect;
import io.mobula.serve.core.FleetEffect.Reason;
import io.mobula.serve.core.FleetEvent;
import io.mobula.serve.core.FleetState;
import io.mobula.serve.core.RolloutEnd;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.WorkflowException.Code;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a run of {@link RolloutWorkflow} for each rollout, and reports the controller's changes to it (ADR 63). It stores
 * nothing: a restarted controller finds the runs by their keys.
 *
 * <p>Thread safety: all methods run in the controller's loop. Another thread writes to the journal, in the order of the
 * changes, so serving never waits for it.
 */
final class RolloutRuns implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutRuns.class);

    /** Begins the id of each signal that reports a promotion. */
    private static final String REPORT = "mobula.promoted-";

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    /** The longest time for which the answer to a program waits for a run. */
    private static final long MAX_WAIT_SECONDS = 5;

    /** A rollout whose run has not ended yet. */
    private static final class Entry {
        final String deployment;
        final long version;
        final CompletableFuture<Run<?>> run = new CompletableFuture<>();
        final CompletableFuture<Boolean> runEnded = new CompletableFuture<>();
        final AtomicInteger reports = new AtomicInteger();
        boolean inProgress = true;

        Entry(String deployment, long version) {
            this.deployment = deployment;
            this.version = version;
        }
    }

    private final Mobula mobula;
    private final Versions versions;
    private final ObjLongConsumer<String> rollBack;
    private final ThreadFactory threads = SubmitLimit.exempt(
            Thread.ofVirtual().name("mobula-serve-rollout-", 0).factory());
    private final ExecutorService writer = Executors.newSingleThreadExecutor(threads);
    private final ExecutorService watchers = Executors.newThreadPerTaskExecutor(threads);
    private final List<Entry> entries = new ArrayList<>();
    private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(true);
    private boolean knowsEarlierRuns;

    /** @param rollBack gets the deployment and the version of a cancelled run, on any thread */
    RolloutRuns(Mobula mobula, Versions versions, ObjLongConsumer<String> rollBack) {
        this.mobula = mobula;
        this.versions = versions;
        this.rollBack = rollBack;
    }

    /** Ends and starts the rollouts that this step has ended and started. */
    void changed(FleetState before, FleetEvent event, Step<FleetState, FleetEffect> step) {
        if (!knowsEarlierRuns) endRunsOfEarlierController();
        entries.removeIf(entry -> !entry.inProgress && entry.runEnded.isDone());
        for (Entry entry : entries) {
            if (!entry.inProgress
                    || step.state()
                            .deployment(entry.deployment)
                            .filter(now -> now.wanted().version() == entry.version && isRollout(now))
                            .isPresent()) continue;
            entry.inProgress = false;
            RolloutEnd end = RolloutEnd.of(before.deployment(entry.deployment).orElseThrow(), event, step);
            tell(entry, run -> report(run, end));
        }
        startMissing(step.state());
    }

    /** An earlier controller may have ended for good before its runs did. Embedded runs belong to one session. */
    private void endRunsOfEarlierController() {
        knowsEarlierRuns = true;
        if (writer.isShutdown()) return;
        writer.execute(() -> repeat(() -> {
            if (!RunStorage.of(mobula).isEmbedded()) endOthers(Set.of(), Set.of());
        }));
    }

    /** Reports a promotion that the run has not asked for. */
    void promoted(long version, int percent) {
        String id = REPORT + UUID.randomUUID();
        inProgress(version).ifPresent(entry -> {
            entry.reports.incrementAndGet();
            tell(entry, run -> run.send(RolloutWorkflow.DECISION, new Decision(percent, true), id));
        });
    }

    /** The number of promotions that were reported to the version's run, or are about to be. */
    int reports(long version) {
        return inProgress(version).map(entry -> entry.reports.get()).orElse(0);
    }

    /** Takes up the runs of the controller's earlier life, which may have died before it had reported a change. */
    void restored(FleetState fleet) {
        knowsEarlierRuns = true;
        var inProgress = new HashSet<String>();
        var passed = new HashSet<String>();
        for (DeploymentState deployment : fleet.deployments().values()) {
            long wanted = deployment.wanted().version();
            if (isRollout(deployment)) inProgress.add(key(wanted));
            Stream.concat(deployment.served().stream(), deployment.previous().stream())
                    .filter(plan -> plan.version() <= wanted)
                    .forEach(plan -> passed.add(key(plan.version())));
        }
        writer.execute(() -> repeat(() -> endOthers(inProgress, passed)));
        startMissing(fleet);
        for (DeploymentState deployment : fleet.deployments().values())
            if (deployment.split().isEmpty()) promoted(deployment.wanted().version(), 100);
    }

    /** Completes when the journal has all changes so far, or after a few seconds. */
    CompletableFuture<?> written() {
        return lastWrite.copy().orTimeout(MAX_WAIT_SECONDS, TimeUnit.SECONDS).exceptionally(_ -> null);
    }

    /** Completes when the runs of the deployment's finished rollouts have ended, or after a few seconds. An embedded program would take them with it. */
    CompletableFuture<?> ended(String deployment) {
        return CompletableFuture.allOf(entries.stream()
                        .filter(entry -> entry.deployment.equals(deployment) && !entry.inProgress)
                        .map(entry -> entry.runEnded)
                        .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    }

    /** Whether the wanted version has a rule for its rollout, and may still give way to an earlier version by that rule. */
    private boolean isRollout(DeploymentState deployment) {
        return (deployment.updating() || deployment.watched())
                && deployment.rollbackTarget().isPresent()
                && (deployment.wanted().errorLimit().isPresent()
                        || isCandidate(deployment.wanted().version()));
    }

    private boolean isCandidate(long version) {
        return versions.facts(version).flatMap(facts -> facts.rules().split()).isPresent();
    }

    private Optional<Entry> inProgress(long version) {
        return entries.stream()
                .filter(entry -> entry.version == version && entry.inProgress)
                .findFirst();
    }

    private String key(long version) {
        Versions.Version known = versions.find(version).orElseThrow();
        return RolloutNames.key(known.ordinal(), known.starter().name().orElseGet(known.starter()::id));
    }

    private void startMissing(FleetState fleet) {
        for (DeploymentState deployment : fleet.deployments().values())
            if (isRollout(deployment)
                    && inProgress(deployment.wanted().version()).isEmpty())
                start(deployment.name(), deployment.wanted().version());
    }

    private void start(String deployment, long version) {
        var entry = new Entry(deployment, version);
        entries.add(entry);
        String key = key(version);
        long ordinal = versions.ordinal(version);
        boolean isCandidate = isCandidate(version);
        write(() -> {
            String controller =
                    mobula.find(Controller.class, Controller.NAME).orElseThrow().id();
            var input = new RolloutWorkflow.Version(controller, deployment, version, ordinal, isCandidate);
            Workflow<RolloutWorkflow.Version, @Nullable Void> workflow = Workflow.durable(
                    RolloutNames.workflow(deployment), RolloutWorkflow.Version.class, new RolloutWorkflow());
            Run<@Nullable Void> run = Workflows.on(mobula).startOnce(key, workflow, input);
            LOG.info("Deployment {}: run {} rolls out version {}", deployment, run.id(), ordinal);
            for (RunCommand.Send signal : new RunStore(RecordJournal.of(RunStorage.of(mobula)))
                    .commands(run.id())
                    .ofType(RunCommand.Send.class)) if (signal.id().startsWith(REPORT)) entry.reports.incrementAndGet();
            entry.run.complete(run);
            watchers.execute(() -> {
                repeat(() -> awaitEnd(entry, run));
                entry.runEnded.complete(true);
            });
        });
    }

    /** A run that is killed, or cancelled before its first step has succeeded, has no undo step. */
    private void awaitEnd(Entry entry, Run<?> run) {
        try {
            run.result();
        } catch (WorkflowException ended) {
            if (ended.code() == Code.RUN_CANCELLED && RolloutWorkflow.wasStopped(mobula, run.id()))
                rollBack.accept(entry.deployment, entry.version);
        }
    }

    private static void report(Run<?> run, RolloutEnd end) {
        switch (end) {
            case RolloutEnd.Withdrawn() -> run.cancel();
            case RolloutEnd.Passed() -> report(run, 100, new Verdict(Optional.empty(), ""));
            case RolloutEnd.Failed(Reason reason, String detail) ->
                report(run, 0, new Verdict(Optional.of(reason), detail));
        }
    }

    /** The decision ends the wait of a run that has not seen the version replace the earlier one. */
    private static void report(Run<?> run, int percent, Verdict verdict) {
        run.send(RolloutWorkflow.DECISION, new Decision(percent, true), "end");
        run.send(RolloutWorkflow.VERDICT, verdict, "end");
    }

    private void endOthers(Set<String> inProgress, Set<String> passed) {
        RunStorage storage = RunStorage.of(mobula);
        var lost = new RolloutEnd.Failed(
                Reason.ROLLED_BACK, "the controller ended before it had reported why; see `mobula serve status`");
        for (RunStore.Stored stored : new RunStore(RecordJournal.of(storage)).list()) {
            RunSummary summary = stored.summary();
            String key = summary.identity().key();
            if (summary.state().hasEnded() || !RolloutNames.isRollout(summary.identity()) || inProgress.contains(key))
                continue;
            if (storage.isEmbedded() && !summary.program().equals(storage.program())) continue;
            Workflows.on(mobula)
                    .find(summary.id())
                    .ifPresent(found -> unlessEnded(
                            found, run -> report(run, passed.contains(key) ? new RolloutEnd.Passed() : lost)));
        }
    }

    private void tell(Entry entry, Consumer<Run<?>> message) {
        write(() -> unlessEnded(entry.run.join(), message));
    }

    private static void unlessEnded(Run<?> run, Consumer<Run<?>> message) {
        try {
            message.accept(run);
        } catch (WorkflowException refused) {
            if (refused.code() != Code.RUN_IN_OTHER_STATE && refused.code() != Code.RUN_UNKNOWN) throw refused;
        }
    }

    private void write(Runnable change) {
        if (!writer.isShutdown()) lastWrite = CompletableFuture.runAsync(() -> repeat(change), writer);
    }

    /** Repeats work while the journal is unavailable or full, until the controller ends. */
    private void repeat(Runnable work) {
        for (boolean warned = false; !writer.isShutdown(); warned = true) {
            try {
                work.run();
                return;
            } catch (RuntimeException failure) {
                if (!warned && !writer.isShutdown())
                    LOG.warn("The runs of rollouts fall behind, and serving continues: {}", failure.toString());
            }
            try {
                Thread.sleep(RETRY_PAUSE);
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    /** May be called on any thread. */
    @Override
    public void close() {
        writer.shutdownNow();
        watchers.shutdownNow();
    }
}
