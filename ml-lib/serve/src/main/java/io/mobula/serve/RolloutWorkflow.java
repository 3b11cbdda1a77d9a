package io.mobula.serve;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.RecordJournal;
import io.mobula.serve.ServeException.Code;
import io.mobula.serve.core.FleetEffect.Reason;
import io.mobula.serve.util.RetriedCalls;
import io.mobula.workflow.CodeTask;
import io.mobula.workflow.Signal;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.Steps;
import io.mobula.workflow.Workflow;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The workflow of a rollout (ADR 63). Its tasks call the controller, and {@link RolloutRuns} sends it the controller's
 * own changes as signals. Runs store these records and the names of the steps, so they must stay as they are.
 */
record RolloutWorkflow() implements Workflow.Durable<RolloutWorkflow.Version, @Nullable Void> {
    static final Signal<Decision> DECISION = Signal.of("decision", Decision.class);

    /** The prefix keeps notifications from asking a person for this signal. */
    static final Signal<Verdict> VERDICT = Signal.of("mobula.verdict", Verdict.class);

    private static final Retry WHILE_CONTROLLER_IS_AWAY = Retry.times(Integer.MAX_VALUE - 1)
            .on(ActorUnavailableException.class)
            .on(ConnectionException.class)
            .backoff(Duration.ofSeconds(5), 1);

    /**
     * The share of the requests that the new version shall answer.
     *
     * @param applied whether the controller reports a change that it has made. Applying it again could undo a later one
     */
    record Decision(int percent, boolean applied) {
        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        static Decision ofUser(@JsonProperty("percent") int percent) {
            if (percent < 1 || percent > 100)
                throw new IllegalArgumentException(
                        "percent is " + percent + ": it must be from 1 to 100. To roll back, cancel the run");
            return new Decision(percent, false);
        }
    }

    /** The controller's last report. It has a reason if the controller has given up the version. */
    record Verdict(Optional<Reason> reason, String detail) {}

    @Override
    public @Nullable Void run(Steps w, Version version) {
        step(w, "start").run(() -> version.start(), _ -> version.rollBack());
        int reports = 0;
        for (boolean waits = version.isCandidate(); waits; ) {
            Decision decision = w.signal(DECISION);
            if (decision.percent() == 0) break;
            int seen = decision.applied() ? ++reports : reports;
            boolean counts = step(w, "promote").run(() -> version.promote(decision, seen));
            waits = !counts || decision.percent() < 100;
        }
        Verdict verdict = w.signal(VERDICT);
        step(w, "check").run(() -> version.check(verdict));
        return null;
    }

    /** Whether somebody has cancelled or killed the run. No other end of a run may change the deployment. */
    static boolean wasStopped(Mobula mobula, String run) {
        return new RunStore(RecordJournal.of(RunStorage.of(mobula)))
                .commands(run)
                .stop()
                .isPresent();
    }

    private static CodeTask step(Steps w, String name) {
        return w.task(name).cpus(0).retry(WHILE_CONTROLLER_IS_AWAY);
    }

    /**
     * The input of a run. Its methods are the bodies of the steps, and their output is the run's log.
     *
     * @param controller the id of the controller's actor; a later controller uses the same numbers for other versions
     * @param number unique among the versions of all deployments
     * @param ordinal the version number that users see
     * @param isCandidate whether the version begins as a canary or shadow
     */
    record Version(String controller, String deployment, long number, long ordinal, boolean isCandidate) {
        private boolean start() {
            withController(there -> await(there, "deployed", "is ready"));
            return true;
        }

        /** Returns false if a later promotion has overtaken the decision, which then has no effect. */
        private boolean promote(Decision decision, int seenReports) {
            var counts = new AtomicBoolean(true);
            String share = decision.percent() + " % of the requests";
            withController(there -> {
                counts.set(decision.applied() || apply(there, deployment, number, decision.percent(), seenReports));
                if (counts.get()) await(there, "promoted", "was promoted to " + share);
                else log("was not promoted to " + share + ", because a later promotion has come first");
            });
            return counts.get();
        }

        private static boolean apply(ActorHandle<Controller> there, String name, long version, int percent, int seen) {
            return RetriedCalls.get(() -> there.call(c -> c.promoteForRun(name, version, percent, seen)));
        }

        private void check(Verdict verdict) {
            if (verdict.reason().isPresent())
                throw VersionChanges.failure(
                        deployment,
                        "deployed",
                        new DeployProgress.Failed(verdict.reason().get(), verdict.detail(), null));
            log("has replaced the earlier version");
        }

        /** Also runs when a later step fails, which says nothing about the version. */
        private void rollBack() {
            if (!wasStopped(Mobula.current(), StepContext.current().run())) {
                log("is left as it is, because nobody has cancelled this run");
                return;
            }
            withController(there -> {
                if (new VersionChanges(there).withdraw(deployment, number)) log("was rolled back");
                else log("was withdrawn by a rollback, a newer version or a removal, which has cancelled this run");
            });
        }

        /** Throws only if replicas do not start. The controller reports all other ends of the version by itself. */
        private void await(ActorHandle<Controller> there, String verb, String result) {
            try {
                var _ = new VersionChanges(there).await(deployment, number, verb);
                log(result);
            } catch (ServeException failed) {
                if (failed.code() != Code.DEPLOYMENT_SUPERSEDED && failed.code() != Code.DEPLOYMENT_ROLLED_BACK)
                    throw failed;
                System.out.println(failed.getMessage());
            }
        }

        private void withController(Consumer<ActorHandle<Controller>> calls) {
            try {
                Mobula.current()
                        .withNamespace(Serve.NAMESPACE)
                        .find(Controller.class, Controller.NAME)
                        .filter(found -> found.id().equals(controller))
                        .ifPresentOrElse(calls, () -> log("was removed"));
            } catch (ActorDiedException ended) {
                log("was removed");
            }
        }

        private void log(String fact) {
            System.out.println("Version " + ordinal + " of " + deployment + " " + fact);
        }
    }
}
