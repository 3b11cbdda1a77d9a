package io.mobula.controlapi.metrics;

import io.mobula.api.Mobula;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.controlapi.metrics.PipelineSamples.AssetState;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.runs.RunOperations;
import io.mobula.controlapi.runs.WorkflowEnds;
import io.mobula.notification.Notifications;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.log.Registration;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Values;
import io.mobula.run.view.Words;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeStatus;
import io.mobula.serve.monitor.ServeMonitor;
import io.mobula.trigger.TriggerStatus;
import io.mobula.trigger.Triggers;
import io.mobula.trigger.log.PendingCause;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerState;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.trigger.log.WaitingCauses;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Workflows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the samples of one project. Methods block. */
public record ProjectFigures(Backend backend, RunOperations runs) {
    /** The groups of samples by the names of their sources. */
    static final Map<String, Function<ProjectFigures, List<Sample>>> SOURCES = Map.of(
            "runs",
            ProjectFigures::ofRuns,
            "triggers",
            ProjectFigures::ofTriggers,
            "pools",
            ProjectFigures::ofPools,
            "assets",
            ProjectFigures::ofAssets,
            "keys",
            ProjectFigures::ofKeys,
            "deployments",
            ProjectFigures::ofDeployments);

    private List<Sample> ofRuns() {
        Map<String, WorkflowEnds> ends = runs.endsByWorkflow();
        List<String> registered = new RegisteredWorkflows(client())
                .list().stream().map(Registration::workflow).toList();
        var samples = new ArrayList<>(Samples.ofRuns(runs.countByState(), ends.values()));
        samples.addAll(now().ofWorkflows(registered, ends, runs.summaries(), runs::durationMillis));
        return samples;
    }

    private List<Sample> ofTriggers() {
        List<TriggerStatus> all = Triggers.on(backend.session()).list();
        Map<String, TriggerStatus> byName =
                all.stream().collect(Collectors.toMap(TriggerStatus::name, status -> status));
        var times = new ArrayList<PipelineSamples.TriggerTimes>();
        for (StoredTrigger stored : new TriggerStore(backend.journal().monotonic()).list()) {
            TriggerStatus status = byName.get(stored.name());
            if (status != null)
                times.add(
                        new PipelineSamples.TriggerTimes(status, stored.state().lastCauseMillis(), dueMillis(stored)));
        }
        var samples = new ArrayList<>(Samples.ofTriggers(all));
        samples.addAll(now().ofTriggers(times));
        samples.addAll(PipelineSamples.ofNotifications(
                Notifications.on(backend.session()).list()));
        return samples;
    }

    /** For a schedule, its first time without a run. Other causes have no time of their own, so the latest one counts. */
    private Optional<Long> dueMillis(StoredTrigger trigger) {
        TriggerState state = trigger.state();
        if (state.paused()) return Optional.empty();
        if (!(trigger.definition().source() instanceof Source.Times times))
            return Optional.of(state.lastCauseMillis())
                    .filter(_ -> state.waiting().count() > 0);
        if (state.waiting().count() == 0)
            return Optional.of(times.schedule().next(state.position().handledMillis()));
        var causes = new WaitingCauses(
                backend.journal().monotonic(), new Values(client().storage(), ClassLoader.getPlatformClassLoader()));
        return causes.find(TriggerStore.waitingCause(
                        trigger.name(), state.waiting().first()))
                .map(PendingCause::scheduledForMillis);
    }

    /** Reads all live runs, and so only while a pool is in use. */
    private List<Sample> ofPools() {
        boolean unused = backend.journal().list(Streams.POOL.of(), "").isEmpty();
        return now().ofPools(
                        unused ? List.of() : Workflows.on(backend.session()).pools());
    }

    private List<Sample> ofAssets() {
        var assets = new TreeMap<String, AssetState>();
        for (String name :
                new RecipeStore(backend.journal().monotonic()).byAsset().keySet())
            assets.put(name, new AssetState(name, "missing", 0));
        for (AssetStatus asset : Assets.on(backend.session()).fromRecords().list())
            assets.put(
                    asset.name(),
                    new AssetState(
                            asset.name(),
                            Words.of(asset.state()),
                            asset.latest().recorded().toEpochMilli()));
        return PipelineSamples.ofAssets(assets.values());
    }

    private List<Sample> ofDeployments() {
        Mobula session = backend.session().withDeadline(MetricOperations.FETCH_LIMIT);
        List<ServeStatus.DeploymentStatus> deployments =
                Serve.status(session).map(ServeStatus::deployments).orElse(List.of());
        if (deployments.isEmpty()) return List.of();
        var monitor = new ServeMonitor(session.withNamespace(Serve.NAMESPACE));
        var samples = new ArrayList<>(Samples.ofDeployments(deployments));
        samples.addAll(Samples.ofTokens(monitor.tokenFigures()));
        deployments.stream().limit(Samples.MOST_DEPLOYMENTS).forEach(one -> {
            samples.addAll(Samples.ofVersions(one, monitor.labels(one.name())));
            monitor.details(one.name())
                    .ifPresent(details -> samples.add(Samples.ofRefused(one.name(), details.traffic())));
        });
        return samples;
    }

    private List<Sample> ofKeys() {
        KeyAdmin admin = KeyAdmin.of(backend.session());
        var samples = new ArrayList<Sample>();
        for (KeyAdmin.Name name : admin.names())
            samples.addAll(Samples.ofKeys(name, admin.activity(name, Optional.empty())));
        return samples;
    }

    private RunClient client() {
        return RunClient.of(backend.session());
    }

    private static PipelineSamples now() {
        return new PipelineSamples(System.currentTimeMillis());
    }
}
