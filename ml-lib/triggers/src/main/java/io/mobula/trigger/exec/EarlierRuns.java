package io.mobula.trigger.exec;

import io.mobula.run.RunClient;
import io.mobula.run.log.RepeatedKey;
import io.mobula.run.log.RunId;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Header;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the runs that an item of a backfill has had. The first has the item's key, the next ones {@code KEY~2} and so on. */
public final class EarlierRuns {
    /**
     * An item's latest run.
     *
     * @param number 0 if it has had none
     */
    record Latest(int number, Optional<RunStore.Stored> run) {
        String nextKey(String itemKey) {
            return new RepeatedKey(itemKey, number + 1).toString();
        }
    }

    private record NumberedRun(int number, String id) {}

    private EarlierRuns() {}

    static Latest latest(RunClient client, String workflow, String itemKey) {
        var runs = new RunStore(client.journal().monotonic());
        Map.Entry<RepeatedKey, String> latest =
                RepeatedKey.runs(runs, workflow, itemKey).lastEntry();
        return latest == null
                ? new Latest(0, Optional.empty())
                : new Latest(latest.getKey().number(), runs.find(latest.getValue()));
    }

    /** The items that need a run now. It reads each run once, and nothing for an item without one. */
    public static Stream<BackfillItems.Item> needed(RunClient client, BackfillPlan plan) {
        var ids = new HashMap<String, NumberedRun>();
        client.journal()
                .headers(Streams.KEY.of(plan.workflow(), plan.items().keyPrefix()), RunId.class)
                .forEach(key -> add(ids, plan.workflow(), key));
        var states = new HashMap<String, RunSummary.State>();
        for (RunStore.Stored run : client.store().listOf(plan.workflow()))
            states.put(run.summary().id(), state(client, run));
        return plan.items().stream()
                .filter(item ->
                        plan.needsRun(Optional.ofNullable(ids.get(item.key())).map(run -> states.get(run.id()))));
    }

    /** A run that has stopped with its embedded program counts as cancelled, because it may never continue. */
    static RunSummary.State state(RunClient client, RunStore.Stored run) {
        return client.isOrphaned(run.summary())
                ? RunSummary.State.CANCELLED
                : run.summary().state();
    }

    /** Keeps the run with the highest number for each item's key. */
    private static void add(Map<String, NumberedRun> ids, String workflow, Header<RunId> keyStream) {
        RepeatedKey key = RepeatedKey.of(workflow, keyStream);
        var run = new NumberedRun(key.number(), keyStream.value().orElseThrow().id());
        ids.merge(key.first(), run, (one, other) -> one.number() > other.number() ? one : other);
    }
}
