package io.mobula.trigger.exec;

import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.duty.Wake;
import io.mobula.run.refresh.RefreshJob;
import io.mobula.run.refresh.RefreshPlan;
import io.mobula.run.refresh.RefreshProgress;
import io.mobula.run.refresh.RefreshRequest;
import io.mobula.run.refresh.RefreshStore;
import io.mobula.trigger.Firing;
import io.mobula.trigger.log.Position;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerState;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.catalog.FileLook;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Starts a refresh when a part of an asset can be made, and the trigger's previous refresh has ended. Jobs that have failed
 * are left out for a while, so that they neither repeat without pause nor hold back the others. So are jobs that
 * may make their own assets stale.
 */
final class StaleAsset implements CauseFinder {
    private static final Duration RETRY_PAUSE = Duration.ofMinutes(15);

    /** A look at S3 costs a request for each partition, and on a cluster the start of a job. */
    private static final Duration S3_PAUSE = Duration.ofMinutes(5);

    private final RunClient client;
    private final Source.Stale source;
    private final RefreshStore refreshes;
    private String problem = "";
    /** Names a source that the latest full look, or one since, could not read. */
    private String unseen = "";

    private long nextLookAtS3Millis;

    StaleAsset(RunClient client, Source.Stale source) {
        this.client = client;
        this.source = source;
        this.refreshes = new RefreshStore(client.journal().monotonic());
    }

    @Override
    public Optional<Wake> next(StoredTrigger trigger) {
        problem = "";
        try {
            if (triesToStart(trigger)) return Optional.empty();
        } catch (RegisteredWorkflows.Refusal ofWorkflow) {
            throw ofWorkflow;
        } catch (IllegalArgumentException impossible) {
            problem = String.valueOf(impossible.getMessage());
        }
        return Optional.of(Wake.NEVER.orAt(client.now() + source.interval().toMillis()));
    }

    private boolean triesToStart(StoredTrigger trigger) {
        Optional<RefreshStore.Stored> last = refreshes.find(trigger.state().lastRun());
        if (last.isPresent() && !last.get().hasEnded()) return false;
        boolean isRecent = client.now() - trigger.state().position().handledMillis() < RETRY_PAUSE.toMillis();
        String remedy = ". It tries again within %d minutes, or at once with `mobula triggers fire %s`"
                .formatted(RETRY_PAUSE.toMinutes(), trigger.name());
        if (isRecent
                && last.filter(one -> one.progress().state() == RefreshProgress.State.CANCELLED)
                        .isPresent()) {
            problem = last.orElseThrow().id() + " was cancelled" + remedy;
            return false;
        }
        Set<String> failed = last.filter(_ -> isRecent)
                .map(one -> refreshes.failedJobs(one.id()))
                .orElse(Set.of());
        RefreshRequest request = request(trigger.definition().inputJson());
        RefreshPlan plan = watch(request);
        Set<String> paused = new HashSet<>(failed);
        for (RefreshJob job : plan.jobs()) if (isRecent && job.mayStayDue(plan.reader())) paused.add(job.id());
        Map<String, String> obstacles = plan.obstacles(paused);
        if (obstacles.size() < plan.jobs().size()) {
            Set<String> leftOut = paused.stream().filter(obstacles::containsKey).collect(Collectors.toSet());
            var _ = start(trigger, request, plan, leftOut);
            return true;
        }
        if (plan.jobs().isEmpty()) return false;
        RefreshJob job = plan.jobs().iterator().next();
        if (paused.contains(job.id()) && job.mayStayDue(plan.reader()))
            problem = "The step of " + job + " may make it stale itself: "
                    + String.join("; ", job.reasons(plan.reader())) + remedy;
        else
            problem = "It cannot make " + job + ": " + obstacles.get(job.id())
                    + (failed.contains(job.id()) ? ". `mobula runs list --state failed` has the run" + remedy : "");
        return false;
    }

    /** Starts a refresh now, also of the jobs that have just failed. Empty if the trigger has changed since it was read. */
    Optional<Firing> fire(StoredTrigger trigger, Optional<String> inputJson) {
        RefreshRequest request = request(inputJson.or(trigger.definition()::inputJson));
        RefreshPlan plan = FileLook.ask(
                client, FileLook.Reach.OUTPUTS, reader -> new RefreshPlan(reader, request, RefreshPlan.Mode.ASKED));
        if (!plan.jobs().isEmpty()) return start(trigger, request, plan, Set.of());
        Firing firing = firing("asset " + source.asset() + " has nothing to make", plan, Firing.Outcome.NOT_NEEDED);
        return Optional.of(firing)
                .filter(_ -> new TriggerStore(refreshes.journal())
                        .update(trigger, trigger.state().after(firing)));
    }

    private Optional<Firing> start(
            StoredTrigger trigger, RefreshRequest request, RefreshPlan plan, Set<String> leftOut) {
        RefreshStore.checkStartable(client, plan);
        TriggerState state = (leftOut.isEmpty() ? trigger.state().at(Position.time(client.now())) : trigger.state())
                .causedAt(client.now());
        var change = new Transaction();
        String id = refreshes.add(change, request, plan, leftOut);
        Firing firing = firing(id + " of " + source.asset(), plan, Firing.Outcome.STARTED);
        trigger.write(change, state.after(firing).withLastRun(id));
        return refreshes.journal().commit(change).isPresent() ? Optional.of(firing) : Optional.empty();
    }

    private Firing firing(String cause, RefreshPlan plan, Firing.Outcome outcome) {
        String unchecked =
                plan.reader().uncheckedNote().map(note -> " (" + note + ")").orElse("");
        return new Firing(Instant.ofEpochMilli(client.now()), cause + unchecked, outcome, "");
    }

    private RefreshRequest request(Optional<String> inputJson) {
        return new RefreshRequest(
                List.of(source.asset()), RefreshRequest.Selection.ALL, inputJson, RefreshRequest.DEFAULT_CONCURRENCY);
    }

    /**
     * It does not look at outputs, because a run may be writing them. A source that it cannot read is its problem, but
     * does not hold back the work that the records ask for.
     */
    private RefreshPlan watch(RefreshRequest request) {
        boolean looksAtS3 = client.now() >= nextLookAtS3Millis;
        if (looksAtS3) nextLookAtS3Millis = client.now() + S3_PAUSE.toMillis();
        RefreshPlan plan = FileLook.ask(
                client,
                looksAtS3 ? FileLook.Reach.SOURCES : FileLook.Reach.LOCAL_SOURCES,
                assets -> new RefreshPlan(assets.forStatus(), request, RefreshPlan.Mode.WATCHING));
        AssetReader reader = plan.reader();
        if (looksAtS3) unseen = reader.uncheckedNote().orElse("");
        reader.unreadable().entrySet().stream()
                .findFirst()
                .ifPresent(source -> unseen =
                        "It cannot see changes of asset %s, whose files cannot be read: %s. `mobula assets observe` records them"
                                .formatted(AssetAddress.describe(source.getKey()), source.getValue()));
        return plan;
    }

    @Override
    public String problem(StoredTrigger trigger) {
        return problem.isEmpty() ? unseen : problem;
    }
}
