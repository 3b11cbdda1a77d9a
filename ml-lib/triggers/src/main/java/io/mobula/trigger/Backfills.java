package io.mobula.trigger;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.WantedFacts;
import io.mobula.run.duty.Duties;
import io.mobula.run.log.Streams;
import io.mobula.run.refresh.RefreshJob;
import io.mobula.run.refresh.RefreshRequest;
import io.mobula.run.refresh.RefreshRequest.Selection;
import io.mobula.run.refresh.RefreshSource;
import io.mobula.trigger.core.Cron;
import io.mobula.trigger.core.Schedule;
import io.mobula.trigger.exec.BackfillRefresh;
import io.mobula.trigger.exec.BackfillSource;
import io.mobula.trigger.exec.EarlierRuns;
import io.mobula.trigger.exec.TimeText;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillStore;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredBackfill;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerDefinition;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Workflows;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * Starts and watches the {@linkplain Backfill backfills} of a cluster or, in an embedded program, of the user's Mobula
 * folder. On a cluster a backfill continues without the program that has started it.
 *
 * <p>Failure: {@link TriggerException} with {@code BACKFILL_UNKNOWN} for an id that no backfill has. Thread safety: any
 * thread.
 */
public final class Backfills {
    private static final int MOST_TIMES = 1_000_000;

    /**
     * The number of runs that a backfill would start.
     *
     * @param items its times or partitions in words
     * @param total the number of those
     * @param runs how many of them would get a run
     */
    public record Preview(String workflow, String items, int total, int runs) {}

    private final RunClient client;
    private final BackfillStore store;

    private Backfills(RunClient client) {
        this.client = client;
        this.store = new BackfillStore(client.journal());
    }

    public static Backfills on(Mobula mobula) {
        var _ = Workflows.on(mobula);
        return new Backfills(RunClient.of(mobula));
    }

    /** Counts the runs that the backfill would start now. Changes nothing. */
    public Preview preview(Backfill backfill) {
        Optional<BackfillRefresh> refresh = refresh(backfill.settings());
        if (refresh.isPresent()) {
            BackfillRefresh work = refresh.get();
            return new Preview(
                    work.workflow(),
                    work.items(),
                    work.total(),
                    work.plan().jobs().size());
        }
        BackfillPlan plan = plan(backfill.settings());
        return new Preview(plan.workflow(), plan.items().toString(), plan.total(), (int)
                EarlierRuns.needed(client, plan).count());
    }

    /** The first times or partitions that would get a run now, in words and in their order. Changes nothing. */
    public List<String> previewItems(Backfill backfill, int limit) {
        Optional<BackfillRefresh> refresh = refresh(backfill.settings());
        if (refresh.isPresent())
            return refresh.get().plan().jobs().stream()
                    .limit(limit)
                    .map(RefreshJob::toString)
                    .toList();
        BackfillPlan plan = plan(backfill.settings());
        ZoneId zone = plan.items().zoneOfRuns().orElse(ZoneOffset.UTC);
        return EarlierRuns.needed(client, plan)
                .limit(limit)
                .map(item -> item.timeMillis().isPresent()
                        ? TimeText.of(Instant.ofEpochMilli(item.timeMillis().getAsLong()), zone)
                        : item.partition())
                .toList();
    }

    /**
     * Stores the backfill, and returns its id. Its workflow must be {@linkplain Workflows#register registered}.
     *
     * <p>Failure: {@code IllegalArgumentException} if it has no times, or more than a million.
     */
    @CanIgnoreReturnValue
    public String start(Backfill backfill) {
        String id = refresh(backfill.settings())
                .map(BackfillRefresh::start)
                .orElseGet(() -> store.add(plan(backfill.settings()), client.now()));
        continueIfEmbedded(id);
        return id;
    }

    private void continueIfEmbedded(String id) {
        if (store.refresh(id).isPresent()) Duties.startIfEmbedded(client, RefreshSource.DUTY);
        Duties.startIfEmbedded(client, BackfillSource.DUTY);
    }

    public BackfillStatus status(String id) {
        return store.require(id).status();
    }

    /** The backfills of the last 30 days and those that have not ended, the newest first. */
    public List<BackfillStatus> list() {
        return store.list().stream()
                .map(StoredBackfill::status)
                .sorted(Comparator.comparing(BackfillStatus::started).reversed())
                .toList();
    }

    /**
     * Waits for the end of a backfill, and returns its last status. Embedded, this program continues it meanwhile.
     *
     * @param progress gets the status at first and after each change
     */
    @CanIgnoreReturnValue
    public BackfillStatus await(String id, Consumer<BackfillStatus> progress) throws InterruptedException {
        continueIfEmbedded(id);
        for (long reported = Journal.ABSENT; ; ) {
            StoredBackfill backfill = store.require(id);
            if (backfill.version() != reported) progress.accept(backfill.status());
            reported = backfill.version();
            if (backfill.hasEnded()) return backfill.status();
            try {
                client.journal().changed(Streams.BACKFILL.of(id), reported).get();
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
            }
        }
    }

    /** Starts no more runs. Those that are under way continue. Does nothing if the backfill has ended. */
    public void cancel(String id) {
        store.cancel(id);
    }

    /** Present if partitions decide what is missing, and not runs. */
    private Optional<BackfillRefresh> refresh(Backfill.Settings settings) {
        if (settings.only() == Backfill.Only.ALL || settings.only() == Backfill.Only.FAILED) return Optional.empty();
        Optional<TriggerDefinition> trigger = schedule(settings);
        String workflow = trigger.map(TriggerDefinition::workflow).orElse(settings.target());
        List<String> keys = settings.range() instanceof Backfill.Partitions given ? given.names() : List.of();
        List<String> assets = BackfillRefresh.assets(client, workflow, keys);
        if (assets.isEmpty()) return Optional.empty();
        Selection chosen = settings.range() instanceof Backfill.Dates dates
                ? days(dates, assets.getFirst())
                : new Selection(Optional.empty(), Optional.empty(), keys);
        Optional<String> input = input(settings, trigger);
        return Optional.of(BackfillRefresh.of(
                client, workflow, new RefreshRequest(assets, chosen, input, settings.concurrency())));
    }

    private Optional<String> input(Backfill.Settings settings, Optional<TriggerDefinition> trigger) {
        if (settings.inputJson().isEmpty() || trigger.isEmpty())
            return settings.inputJson().or(() -> trigger.flatMap(TriggerDefinition::inputJson));
        String workflow = trigger.get().workflow();
        boolean isOfAllSchedules =
                settings.range() instanceof Backfill.Partitions && workflow.equals(settings.target());
        List<String> usual = isOfAllSchedules
                ? new WantedFacts(client.journal()).input(workflow).jsons()
                : trigger.get().inputJson().stream().toList();
        return Optional.of(new RegisteredWorkflows(client)
                .completeInput(workflow, settings.inputJson().get(), usual));
    }

    private static Selection days(Backfill.Dates dates, String asset) {
        if (dates.zone().isPresent())
            throw new IllegalArgumentException(
                    "The dates are in the zone of the partitions of asset " + asset + ". Leave out the zone");
        if (dates.isNewestFirst())
            throw new IllegalArgumentException(
                    "The missing partitions of asset " + asset
                            + " are made in the order of their inputs, and not the newest first. Leave out the order, or backfill the newest dates separately");
        if (dates.first() instanceof LocalDate first && dates.last() instanceof LocalDate last)
            return new Selection(Optional.of(first), Optional.of(last), List.of());
        throw new IllegalArgumentException("Times cannot choose the missing partitions of asset " + asset
                + ". Give dates, or name the partitions");
    }

    private BackfillPlan plan(Backfill.Settings settings) {
        Optional<TriggerDefinition> trigger = schedule(settings);
        String workflow = trigger.map(TriggerDefinition::workflow).orElse(settings.target());
        var registered = new RegisteredWorkflows(client);
        if (trigger.isEmpty()
                && settings.range() instanceof Backfill.Dates
                && registered.find(workflow).isEmpty())
            throw new IllegalArgumentException(
                    "'" + workflow + "' is neither a trigger with a schedule nor a registered"
                            + " workflow. " + new TriggerStore(client.journal()).advice(workflow)
                            + ", and `mobula runs workflows` lists the workflows");
        ZoneId zone = registered.requireStartable(workflow).zone();
        String input = input(settings, trigger).orElse("null");

        BackfillItems items = switch (settings.range()) {
            case Backfill.Partitions(List<String> names) -> new BackfillItems.Partitions(names);
            case Backfill.Dates dates -> times(dates, trigger, zone);
        };
        int total = items.count(MOST_TIMES + 1);
        if (total == 0 || total > MOST_TIMES)
            throw new IllegalArgumentException(
                    total == 0
                            ? "No time of the schedule within these dates has passed. Choose earlier dates"
                            : "The backfill would have more than a million runs. Choose fewer dates");
        if (trigger.isEmpty() && !zone.equals(ZoneOffset.UTC)) checkSameDates(items, workflow, zone);
        registered.checkInput(workflow, input);
        var plan = new BackfillPlan(workflow, input, items, total, settings.only(), settings.concurrency());
        EarlierRuns.checkRemembered(client, plan);
        return plan;
    }

    /** A file that names a zone reads the time of a run there, where a midnight of another zone may be on another day. */
    private static void checkSameDates(BackfillItems items, String workflow, ZoneId ofFile) {
        ZoneId given = items.zoneOfRuns().orElse(ofFile);
        if (given.equals(ofFile)) return;
        items.stream().forEach(item -> {
            Instant time = Instant.ofEpochMilli(item.timeMillis().orElseThrow());
            LocalDate wanted = LocalDate.ofInstant(time, given);
            LocalDate read = LocalDate.ofInstant(time, ofFile);
            if (!read.equals(wanted))
                throw new IllegalArgumentException(
                        "Workflow %s reads its dates in %s, so the run for %s in %s would have the date %s. Leave out the zone"
                                .formatted(workflow, ofFile, wanted, given, read));
        });
    }

    /**
     * The trigger with the given name, or else the only schedule of the workflow with that name. Partitions need only its
     * input, so for them a workflow comes first, and may have several schedules with the same input.
     */
    private Optional<TriggerDefinition> schedule(Backfill.Settings settings) {
        String name = settings.target();
        boolean hasDates = settings.range() instanceof Backfill.Dates;
        List<TriggerDefinition> schedules = new TriggerStore(client.journal())
                .list().stream()
                        .map(StoredTrigger::definition)
                        .filter(trigger -> trigger.source() instanceof Source.Times)
                        .toList();
        Optional<TriggerDefinition> named = schedules.stream()
                .filter(trigger -> trigger.name().equals(name))
                .findFirst();
        if (named.isPresent()
                && (hasDates || new RegisteredWorkflows(client).find(name).isEmpty())) return named;
        List<TriggerDefinition> ofWorkflow = schedules.stream()
                .filter(trigger -> trigger.workflow().equals(name))
                .toList();
        boolean isAmbiguous = hasDates
                ? ofWorkflow.size() > 1
                : settings.inputJson().isEmpty()
                        && ofWorkflow.stream()
                                        .map(TriggerDefinition::inputJson)
                                        .distinct()
                                        .count()
                                > 1;
        if (isAmbiguous)
            throw new IllegalArgumentException("Workflow %s has %d schedules%s. Name the trigger instead, such as %s"
                    .formatted(
                            name,
                            ofWorkflow.size(),
                            hasDates ? "" : " with different inputs",
                            ofWorkflow.getFirst().name()));
        return ofWorkflow.stream().findFirst();
    }

    private BackfillItems times(Backfill.Dates dates, Optional<TriggerDefinition> trigger, ZoneId ofWorkflow) {
        Schedule schedule = trigger.map(found -> ((Source.Times) found.source()).schedule())
                .orElseGet(() -> Cron.parse("@daily", dates.zone().orElse(ofWorkflow)));
        ZoneId zone = dates.zone().orElse(schedule instanceof Cron ? schedule.zone() : ofWorkflow);
        Instant first = RangeEnds.first(dates.first(), zone);
        Instant last = RangeEnds.last(dates.last(), zone);
        if (last.isBefore(first))
            throw new IllegalArgumentException(
                    "The last time, " + dates.last() + ", is before the first, " + dates.first());
        var times = new BackfillItems.Times(
                trigger.map(TriggerDefinition::name).orElse("day"),
                schedule,
                first.minusNanos(1).toEpochMilli(),
                Math.min(last.toEpochMilli(), client.now()),
                zone);
        return dates.isNewestFirst() ? new BackfillItems.NewestFirst(times) : times;
    }
}
