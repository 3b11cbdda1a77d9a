package io.mobula.controlapi.metrics;

import io.mobula.controlapi.runs.WorkflowEnds;
import io.mobula.notification.NotificationStatus;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.view.Words;
import io.mobula.trigger.TriggerStatus;
import io.mobula.workflow.PoolStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the workflows, triggers, pools and assets of one project into samples. Pure. */
record PipelineSamples(long nowMillis) {
    /** Further things of one kind have no series. */
    static final int MAX_OF_A_KIND = 2_000;

    static final List<State> ENDS =
            Stream.of(State.values()).filter(State::hasEnded).toList();

    /** @param dueMillis the time since which a cause waits for its run */
    record TriggerTimes(TriggerStatus status, long lastCauseMillis, Optional<Long> dueMillis) {}

    /** @param madeMillis 0 for an asset without a version */
    record AssetState(String name, String state, long madeMillis) {}

    /** A registered workflow has its series before its first run, so that an alert can see that it has never succeeded. */
    List<Sample> ofWorkflows(
            List<String> registered,
            Map<String, WorkflowEnds> ends,
            List<RunSummary> newestFirst,
            ToLongFunction<RunSummary> durationMillis) {
        Map<String, List<RunSummary>> runs = newestFirst.stream()
                .collect(Collectors.groupingBy(
                        run -> run.identity().workflow(), LinkedHashMap::new, Collectors.toList()));
        var names = new LinkedHashSet<>(registered);
        names.addAll(runs.keySet());
        names.addAll(new TreeSet<>(ends.keySet()));
        return limited(
                "workflows",
                names,
                name -> ofWorkflow(
                        name,
                        ends.getOrDefault(name, WorkflowEnds.NONE),
                        runs.getOrDefault(name, List.of()),
                        durationMillis));
    }

    private List<Sample> ofWorkflow(
            String name, WorkflowEnds ends, List<RunSummary> newestFirst, ToLongFunction<RunSummary> durationMillis) {
        String[] labels = {"workflow", name};
        List<RunSummary> active =
                newestFirst.stream().filter(run -> !run.state().hasEnded()).toList();
        var samples = new ArrayList<>(List.of(
                Metric.LAST_SUCCESS.of(seconds(ends.successMillis()), labels),
                Metric.LAST_FAILURE.of(seconds(ends.failureMillis()), labels),
                Metric.ACTIVE_RUNS.of(active.size(), labels),
                Metric.OLDEST_RUN.of(
                        longestSince(active.stream().map(run -> run.identity().startedMillis())), labels)));
        newestFirst.stream()
                .filter(run -> run.state() == State.SUCCEEDED && run.changedMillis() == ends.successMillis())
                .findFirst()
                .ifPresent(
                        run -> samples.add(Metric.LAST_DURATION.of(seconds(durationMillis.applyAsLong(run)), labels)));
        for (State state : ENDS)
            samples.add(Metric.WORKFLOW_ENDS.of(
                    ends.counts().getOrDefault(state, 0L).doubleValue(), "workflow", name, "state", Words.of(state)));
        return samples;
    }

    List<Sample> ofTriggers(List<TriggerTimes> triggers) {
        return limited("triggers", triggers, trigger -> {
            String name = trigger.status.name();
            String workflow = trigger.status.workflow();
            return List.of(
                    Metric.TRIGGER_STATE.of(
                            1, "trigger", name, "workflow", workflow, "state", Words.of(trigger.status.state())),
                    Metric.TRIGGER_DELAY.of(
                            longestSince(trigger.dueMillis.stream()), "trigger", name, "workflow", workflow),
                    Metric.LAST_CAUSE.of(seconds(trigger.lastCauseMillis), "trigger", name, "workflow", workflow));
        });
    }

    static List<Sample> ofNotifications(List<NotificationStatus> rules) {
        return limited(
                "notifications",
                rules,
                rule -> List.of(
                        Metric.NOTIFICATION_FAILING.of(rule.problem().isEmpty() ? 0 : 1, "notification", rule.name())));
    }

    /** Steps of paused runs do not count as waiting. */
    List<Sample> ofPools(List<PoolStatus> pools) {
        return limited("pools", pools, pool -> {
            List<Long> waits = pool.waiting().stream()
                    .filter(use -> use.state() != PoolStatus.State.PAUSED)
                    .map(use -> use.since().toEpochMilli())
                    .toList();
            var samples = new ArrayList<>(List.of(
                    Metric.POOL_STEPS.of(pool.holding().size(), "pool", pool.name(), "state", "holding"),
                    Metric.POOL_STEPS.of(waits.size(), "pool", pool.name(), "state", "waiting"),
                    Metric.POOL_WAIT.of(longestSince(waits.stream()), "pool", pool.name())));
            pool.slots().ifPresent(slots -> samples.add(Metric.POOL_SLOTS.of(slots, "pool", pool.name())));
            return samples;
        });
    }

    static List<Sample> ofAssets(Collection<AssetState> assets) {
        return limited(
                "assets",
                assets,
                asset -> List.of(
                        Metric.ASSET_STATE.of(1, "asset", asset.name, "state", asset.state),
                        Metric.ASSET_MADE.of(seconds(asset.madeMillis), "asset", asset.name)));
    }

    private static <T> List<Sample> limited(String kind, Collection<T> things, Function<T, List<Sample>> each) {
        var samples = new ArrayList<Sample>();
        things.stream().limit(MAX_OF_A_KIND).map(each).forEach(samples::addAll);
        samples.add(Metric.OMITTED.of(Math.max(0, things.size() - MAX_OF_A_KIND), "kind", kind));
        return samples;
    }

    /** 0 if no time has passed. */
    private double longestSince(Stream<Long> timesMillis) {
        return seconds(nowMillis - timesMillis.reduce(nowMillis, Math::min));
    }

    private static double seconds(long millis) {
        return millis / 1e3;
    }
}
