package io.mobula.trigger.exec;

import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.duty.Wake;
import io.mobula.run.partition.Periods;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.refresh.RefreshPlan;
import io.mobula.run.refresh.RefreshProgress;
import io.mobula.run.refresh.RefreshRequest;
import io.mobula.run.refresh.RefreshStore;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.log.BackfillProgress;
import io.mobula.trigger.log.BackfillStore;
import io.mobula.trigger.log.StoredBackfill;
import io.mobula.workflow.catalog.FileLook;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A backfill of the missing partitions of a workflow's assets. A refresh does the work, and the backfill shows its progress.
 */
public record BackfillRefresh(RunClient client, String workflow, RefreshRequest request, RefreshPlan plan) {
    /** The assets of a workflow that have partitions by time or, for keys, all of these keys. Empty if runs must decide. */
    public static List<String> assets(RunClient client, String workflow, List<String> keys) {
        RecordJournal journal = client.journal();
        List<AssetRecipe> partitioned = new RecipeStore(journal)
                .of(workflow).stream()
                        .filter(recipe -> recipe.partitions()
                                .filter(set -> !keys.isEmpty() || set instanceof Periods)
                                .isPresent())
                        .toList();
        var reader = new AssetReader(journal, client.now());
        List<String> fitting = partitioned.stream()
                .map(AssetRecipe::asset)
                .filter(asset ->
                        keys.stream().allMatch(key -> reader.find(asset, key).isPresent()))
                .toList();
        // The plan refuses the keys that an asset lacks, and names those that it has.
        return fitting.isEmpty() ? partitioned.stream().map(AssetRecipe::asset).toList() : fitting;
    }

    /** Throws {@link IllegalArgumentException} if the request cannot be carried out. */
    public static BackfillRefresh of(RunClient client, String workflow, RefreshRequest request) {
        var plan = FileLook.ask(
                client, FileLook.Reach.OUTPUTS, reader -> new RefreshPlan(reader, request, RefreshPlan.Mode.ASKED));
        if (request.addresses(plan.reader()).isEmpty())
            throw new IllegalArgumentException("No period of " + request + " has ended. Choose other dates");
        RefreshStore.checkStartable(client, plan);
        return new BackfillRefresh(client, workflow, request, plan);
    }

    public String items() {
        return "partitions of " + request;
    }

    /** The jobs, and the partitions that were asked for and need none. */
    public int total() {
        var fresh = new HashSet<>(request.addresses(plan.reader()));
        plan.jobs()
                .forEach(job -> job.assets().forEach(asset -> fresh.remove(AssetAddress.of(asset, job.partition()))));
        return plan.jobs().size() + fresh.size();
    }

    /** Stores the backfill and its refresh in one transaction, and returns the id of the backfill. */
    public String start() {
        RecordJournal journal = client.journal();
        var facts = new StoredBackfill.Facts(workflow, items(), total(), client.now());
        return journal.transact(change -> {
            String refresh = new RefreshStore(journal).add(change, request, plan, Set.of());
            return new BackfillStore(journal).add(change, facts, refresh);
        });
    }

    /** Copies the progress of the refresh to its backfill. */
    static Wake follow(BackfillStore store, String backfillId) {
        StoredBackfill backfill = store.find(backfillId).orElse(null);
        String id = store.refresh(backfillId).orElse(null);
        if (backfill == null || id == null) return Wake.NEVER; // it has ended
        Optional<RefreshStore.Stored> refresh = new RefreshStore(store.journal()).find(id);
        BackfillProgress next = refresh.map(
                        found -> progress(found, backfill.facts().total()))
                .orElse(backfill.progress().ended(BackfillStatus.State.CANCELLED, id + " was deleted"));
        if (next.equals(backfill.progress()))
            return Wake.NEVER.orOn(store.journal()
                    .changed(RefreshStore.stream(id), refresh.orElseThrow().version()));
        store.update(backfill, next);
        return Wake.AT_ONCE;
    }

    private static BackfillProgress progress(RefreshStore.Stored refresh, int total) {
        RefreshProgress from = refresh.progress();
        var counts = new BackfillProgress.Counts(
                from.counts().made(),
                from.counts().failed() + from.counts().leftOut(),
                from.counts().unchanged() + Math.max(0, total - from.total()));
        return new BackfillProgress(
                BackfillStatus.State.valueOf(from.state().name()),
                0,
                counts,
                from.running().stream().map(RefreshProgress.Running::run).toList(),
                note(refresh));
    }

    private static String note(RefreshStore.Stored refresh) {
        RefreshProgress from = refresh.progress();
        if (!refresh.hasEnded() || from.problems().isEmpty()) return from.note();
        return from.counts().failed() + from.counts().leftOut() == 0
                ? from.problems().getFirst()
                : "`mobula assets refreshes " + refresh.id() + "` says what was not made";
    }
}
