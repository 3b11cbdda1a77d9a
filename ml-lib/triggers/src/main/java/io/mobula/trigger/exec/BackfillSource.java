package io.mobula.trigger.exec;

import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.duty.Duty;
import io.mobula.run.duty.Worker;
import io.mobula.run.log.RepeatedKey;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.partition.Periods;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.series.ItemSource;
import io.mobula.run.series.SeriesRules.Load;
import io.mobula.run.series.SeriesRules.Supply;
import io.mobula.run.series.SeriesWorker;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.exec.EarlierRuns.Found;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillProgress;
import io.mobula.trigger.log.BackfillStore;
import io.mobula.trigger.log.StoredBackfill;
import io.mobula.workflow.Cause;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The times or partitions of a backfill, in their order. The keys of runs tell which of them have had a run. */
public final class BackfillSource implements ItemSource {
    public static final Duty DUTY = new Duty(BackfillStore.KIND, BackfillSource::worker);

    private final RunClient client;
    private final String id;
    private final BackfillStore store;
    private Optional<BackfillPlan> cachedPlan = Optional.empty();
    private @Nullable EarlierRuns earlier;

    private BackfillSource(RunClient client, String id) {
        this.client = client;
        this.id = id;
        this.store = new BackfillStore(client.journal().monotonic());
    }

    private static Worker worker(RunClient client, String id) {
        var source = new BackfillSource(client, id);
        var series = new SeriesWorker(client, source);
        return () -> source.plan().isPresent() ? series.work() : BackfillRefresh.follow(source.store, id);
    }

    private Optional<BackfillPlan> plan() {
        if (cachedPlan.isEmpty()) cachedPlan = store.plan(id);
        return cachedPlan;
    }

    private EarlierRuns earlier(BackfillPlan plan) {
        if (earlier == null) earlier = new EarlierRuns(client, plan.workflow(), plan.inputJson());
        return earlier;
    }

    @Override
    public Optional<Turn> beginTurn() {
        return store.find(id)
                .filter(backfill -> !backfill.hasEnded())
                .map(backfill -> new BackfillTurn(backfill, plan().orElseThrow()));
    }

    private final class BackfillTurn implements Turn {
        private final StoredBackfill stored;
        private final BackfillPlan plan;
        private BackfillProgress progress;

        BackfillTurn(StoredBackfill stored, BackfillPlan plan) {
            this.stored = stored;
            this.plan = plan;
            this.progress = stored.progress();
        }

        @Override
        public List<String> running() {
            return progress.running();
        }

        @Override
        public void runStopped(String run, Stop stop) {
            RunSummary.State end = switch (stop) {
                case Stop.Ended(RunSummary ended) -> ended.state();
                case Stop.Orphaned() -> RunSummary.State.CANCELLED;
                case Stop.Deleted() -> new RunFeed(store.journal()).lastEnd(run).orElse(RunSummary.State.CANCELLED);
            };
            progress = progress.finished(run, end);
        }

        @Override
        public Load load() {
            Supply supply = BackfillRules.nextItem(plan, progress).isPresent() ? Supply.READY : Supply.EXHAUSTED;
            return new Load(supply, progress.running().size(), plan.concurrency());
        }

        @Override
        public Need takeItem() {
            BackfillItems.Item item = BackfillRules.nextItem(plan, progress).orElseThrow();
            var runs = new RunStore(store.journal());
            Map.Entry<RepeatedKey, String> own =
                    RepeatedKey.runs(runs, plan.workflow(), item.key()).lastEntry();
            String key = own == null ? item.key() : own.getKey().next().toString();
            Optional<Found> latest = earlier(plan).latest(plan.items(), item);
            // The earlier runs were listed once, so one that is kept is read again.
            Optional<RunStore.Stored> kept = Optional.ofNullable(own)
                    .map(Map.Entry::getValue)
                    .or(() -> latest.flatMap(Found::id))
                    .flatMap(runs::find);
            Optional<BackfillRules.Latest> facts = kept.map(this::facts)
                    .or(() -> latest.map(earlier(plan)::state)
                            .filter(RunSummary.State::hasEnded)
                            .map(end -> new BackfillRules.Latest(end, false, () -> false)));
            return switch (BackfillRules.decide(plan, facts)) {
                case START ->
                    new Need.NewRun(
                            run(plan, item, key), run -> stored.write(new Transaction(), progress.started(item, run)));
                case LEAVE_OUT -> {
                    progress = progress.leftOut(item);
                    yield new Need.Nothing();
                }
                case SHARE -> {
                    RunStore.Stored other = kept.orElseThrow();
                    progress = progress.started(item, other.summary().id());
                    yield new Need.EndOf(other);
                }
                case AWAIT -> {
                    RunStore.Stored other = kept.orElseThrow();
                    setNote("It waits for the end of run " + other.summary().id()
                            + ", which has another input or version, or is being cancelled");
                    yield new Need.EndOf(other);
                }
            };
        }

        private BackfillRules.Latest facts(RunStore.Stored run) {
            boolean isRecent = run.summary().changedMillis() > stored.facts().startedMillis();
            return new BackfillRules.Latest(
                    earlier(plan).state(new Found.Kept(run)), isRecent, () -> doesSameWork(run.summary(), plan));
        }

        @Override
        public void setNote(String note) {
            progress = progress.withNote(note);
        }

        @Override
        public void endSeries() {
            progress =
                    BackfillRules.end(plan, progress, client.storage().project().asOption());
        }

        @Override
        public Optional<Transaction> changes() {
            return progress.equals(stored.progress())
                    ? Optional.empty()
                    : Optional.of(stored.write(new Transaction(), progress));
        }
    }

    /** Only a backfill that repeats successful runs asks for the newest code. */
    private boolean doesSameWork(RunSummary run, BackfillPlan plan) {
        var workflows = new RegisteredWorkflows(client);
        return workflows.hasInput(run.id(), plan.inputJson())
                && (plan.only() != Backfill.Only.ALL
                        || run.version()
                                .equals(workflows.require(plan.workflow()).number()));
    }

    private RegisteredWorkflows.CausedRun run(BackfillPlan plan, BackfillItems.Item item, String key) {
        Optional<StoredPartition.Span> period = period(plan.workflow(), item);
        var cause = new StoredCause(Cause.Kind.BACKFILL.name(), id, List.of(), Map.of("partition", item.partition()))
                .in(period.map(span -> ZoneId.of(span.zone())).or(plan.items()::zoneOfRuns))
                .covering(plan.items()
                        .dated()
                        .map(times ->
                                times.schedule().intervalAt(item.timeMillis().orElseThrow())));
        long scheduledMillis = period.map(StoredPartition.Span::startMillis)
                .orElseGet(() -> item.timeMillis().orElseGet(client::now));
        return new RegisteredWorkflows.CausedRun(plan.workflow(), key, plan.inputJson(), scheduledMillis, cause);
    }

    /** Present if the item names a partition by time of one of the workflow's assets. */
    private Optional<StoredPartition.Span> period(String workflow, BackfillItems.Item item) {
        if (item.partition().isEmpty()) return Optional.empty();
        return new RecipeStore(client.journal())
                .of(workflow).stream()
                        .flatMap(recipe -> recipe.partitions().stream())
                        .flatMap(set -> set instanceof Periods periods
                                ? periods.find(item.partition()).stream()
                                : Stream.empty())
                        .flatMap(partition -> partition.span().stream())
                        .findFirst();
    }
}
