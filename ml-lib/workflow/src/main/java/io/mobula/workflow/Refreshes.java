package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.Acceptance;
import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.MadeWith;
import io.mobula.run.asset.NewlyStale;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.asset.WantedFacts;
import io.mobula.run.duty.Duties;
import io.mobula.run.log.Values;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.reads.ReadCheck;
import io.mobula.run.record.DryStart;
import io.mobula.run.refresh.RefreshJob;
import io.mobula.run.refresh.RefreshPlan;
import io.mobula.run.refresh.RefreshRequest;
import io.mobula.run.refresh.RefreshSource;
import io.mobula.run.refresh.RefreshStore;
import io.mobula.workflow.catalog.FileLook;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and watches {@linkplain Refresh refreshes}. The workflows that produce the asset and its inputs must be graphs, and
 * {@linkplain Workflows#register registered}. On a cluster a refresh continues without the program that has started it.
 *
 * <p>Delivery: a partition gets one run, also if processes die or several refreshes need it at once.
 *
 * <p>Failure: {@code REFRESH_UNKNOWN} for an id that no refresh has; {@code IllegalArgumentException} if no registered graph
 * produces the asset, or it has none of the chosen partitions. Thread safety: any thread.
 */
public final class Refreshes {
    /**
     * One step for one partition.
     *
     * @param isDue false if it runs only in case that a job before it changes an input
     * @param obstacle why it cannot run
     */
    public record Job(
            String workflow,
            List<String> assets,
            Optional<String> partition,
            boolean isDue,
            Optional<String> obstacle) {}

    private static final Logger LOG = LoggerFactory.getLogger(Refreshes.class);

    private final RunClient client;
    private final RefreshStore store;

    Refreshes(RunClient client) {
        this.client = client;
        this.store = new RefreshStore(client.journal());
    }

    public static Refreshes on(Mobula mobula) {
        return new Refreshes(RunClient.of(mobula, WorkflowLoader.INSTANCE));
    }

    /** The jobs that the refresh would have now, inputs first. Changes nothing. */
    public List<Job> preview(Refresh refresh) {
        return List.copyOf(explain(refresh).keySet());
    }

    /** The jobs of the {@linkplain #preview preview}, each with the reasons why it is due, in words. */
    public SequencedMap<Job, List<String>> explain(Refresh refresh) {
        return explain(plan(refresh, request(refresh), _ -> {}));
    }

    /**
     * Like {@link #explain(Refresh)} for all assets of a workflow, as if this version of it were registered.
     *
     * @param scheduledInputs the inputs of all its schedules as JSON text, if they change at the same time
     * @param refresh must have the name of the workflow
     */
    public SequencedMap<Job, List<String>> explainAfter(
            Workflow<?, ?> workflow, Optional<List<String>> scheduledInputs, Refresh refresh) {
        if (!refresh.request.assets().equals(List.of(workflow.name())))
            throw new IllegalArgumentException("The " + refresh + " must name workflow " + workflow.name());
        WorkflowProgram program = workflow.program();
        var edit = new NewlyStale(
                workflow.name(),
                program.recipesWithFacts(
                        new Values(client.storage(), workflow.owner().getClassLoader())),
                program.assetCode(),
                scheduledInputs);
        List<String> assets =
                edit.recipes().all().stream().map(AssetRecipe::asset).toList();
        if (assets.isEmpty()) return new LinkedHashMap<>();
        var after = new AssetReader(store.journal(), client.now());
        edit.assumeIn(after);
        return explain(plan(
                refresh,
                request(refresh.request, assets, workflow.name(), after.wanted().input(workflow.name())),
                edit::assumeIn));
    }

    private static SequencedMap<Job, List<String>> explain(RefreshPlan plan) {
        Map<String, String> obstacles = plan.obstacles(Set.of());
        var jobs = new LinkedHashMap<Job, List<String>>();
        for (RefreshJob job : plan.jobs()) {
            List<String> reasons = job.reasons(plan.reader());
            jobs.put(
                    new Job(
                            job.workflow(),
                            List.copyOf(job.assets()),
                            job.partition().map(StoredPartition::key),
                            !reasons.isEmpty(),
                            Optional.ofNullable(obstacles.get(job.id()))),
                    reasons);
        }
        plan.reader().uncheckedNote().ifPresent(LOG::warn);
        return jobs;
    }

    /** The request with the assets of a named workflow, and with the input that its runs get. */
    private RefreshRequest request(Refresh refresh) {
        RefreshRequest asked = refresh.request;
        String name = asked.assets().getFirst();
        var recipes = new RecipeStore(store.journal());
        Optional<String> producer =
                Optional.ofNullable(recipes.byAsset().get(name)).map(RecipeStore.Registered::workflow);
        List<String> assets = producer.isPresent()
                ? asked.assets()
                : recipes.of(name).stream().map(AssetRecipe::asset).toList();
        if (assets.isEmpty()) return asked;
        String workflow = producer.orElse(name);
        return request(asked, assets, workflow, new WantedFacts(store.journal()).input(workflow));
    }

    private RefreshRequest request(
            RefreshRequest asked, List<String> assets, String workflow, MadeWith.Wanted scheduled) {
        Optional<String> input = asked.inputJson()
                .map(given -> new RegisteredWorkflows(client).completeInput(workflow, given, scheduled.jsons()))
                .or(() -> Optional.of(scheduled.jsons())
                        .filter(usual -> usual.size() == 1)
                        .map(List::getFirst));
        return new RefreshRequest(assets, asked.selection(), input, asked.concurrency());
    }

    private RefreshPlan plan(Refresh refresh, RefreshRequest request, Consumer<AssetReader> assume) {
        var plan = FileLook.ask(client, FileLook.Reach.OUTPUTS, reader -> {
            assume.accept(reader);
            return new RefreshPlan(
                    reader, request, refresh.isForced ? RefreshPlan.Mode.FORCED : RefreshPlan.Mode.ASKED);
        });
        boolean hasDates =
                request.selection().from().or(request.selection()::to).isPresent();
        if (hasDates && request.addresses(plan.reader()).isEmpty())
            throw new IllegalArgumentException("The " + refresh + " has no period that has ended. Its partitions are "
                    + plan.reader().partitions(request.assets().getFirst()).orElseThrow());
        return plan;
    }

    /** Stores the refresh, and returns its id. */
    @CanIgnoreReturnValue
    public String start(Refresh refresh) {
        RefreshRequest request = request(refresh);
        RefreshPlan plan = plan(refresh, request, _ -> {});
        RefreshStore.checkStartable(client, plan);
        if (DryStart.isOn()) throw DryStart.end(describe(refresh, plan));
        String id = store.journal().transact(change -> store.add(change, request, plan, Set.of()));
        Duties.startIfEmbedded(client, RefreshSource.DUTY);
        return id;
    }

    private static List<String> describe(Refresh refresh, RefreshPlan plan) {
        var lines = new ArrayList<>(
                List.of("The " + refresh + " would" + (plan.jobs().isEmpty() ? " make nothing." : ":")));
        Map<String, String> obstacles = plan.obstacles(Set.of());
        for (RefreshJob job : plan.jobs())
            lines.add("  " + job + ": "
                    + (obstacles.containsKey(job.id())
                            ? "leave out: " + obstacles.get(job.id())
                            : RefreshJob.action(job.reasons(plan.reader()))));
        plan.reader().uncheckedNote().ifPresent(note -> lines.add(note + "."));
        return lines;
    }

    /**
     * Marks stale versions as fresh without making them again: those that the refresh names, but not their inputs. This
     * holds until their code, settings, files or inputs change once more. A failed check, an age, a new location and
     * changed files of the asset itself stay reasons.
     *
     * @return the accepted assets and partitions, such as {@code sales[2026-03-01]}
     */
    @CanIgnoreReturnValue
    public List<String> accept(Refresh refresh) {
        if (refresh.isForced || refresh.request.inputJson().isPresent())
            throw new IllegalArgumentException(
                    "Accepting makes nothing, so the " + refresh + " can have neither force nor an input");
        RefreshRequest request = request(refresh);
        return FileLook.ask(client, FileLook.Reach.OUTPUTS, reader -> {
            List<String> addresses = request.addresses(reader);
            if (addresses.stream().allMatch(address -> reader.current(address).isEmpty()))
                throw new WorkflowException(
                        WorkflowException.Code.ASSET_UNKNOWN,
                        PrintableText.of(
                                "There is no version of " + request
                                        + " to accept. Name an asset or a registered workflow. `mobula assets` lists the assets"));
            return new Acceptance(reader, new ReadCheck(client.storage()))
                    .accept(addresses).stream().map(AssetAddress::describe).toList();
        });
    }

    public RefreshStatus status(String id) {
        return RefreshStatus.of(require(id));
    }

    /** The refreshes that have not ended, and at least the latest 200, the newest first. */
    public List<RefreshStatus> list() {
        return store.list().stream().map(RefreshStatus::of).toList();
    }

    /**
     * Waits for the end of a refresh, and returns its last status. Embedded, this program continues it meanwhile.
     *
     * @param progress gets the status at first and after changes
     */
    @CanIgnoreReturnValue
    public RefreshStatus await(String id, Consumer<RefreshStatus> progress) throws InterruptedException {
        Duties.startIfEmbedded(client, RefreshSource.DUTY);
        for (long reported = Journal.ABSENT; ; ) {
            RefreshStore.Stored refresh = require(id);
            if (refresh.version() != reported) progress.accept(RefreshStatus.of(refresh));
            reported = refresh.version();
            if (refresh.hasEnded()) return RefreshStatus.of(refresh);
            try {
                store.journal().changed(RefreshStore.stream(id), reported).get();
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
            }
        }
    }

    /** Starts no more runs. Those that are under way continue. Does nothing if the refresh has ended. */
    public void cancel(String id) {
        store.cancel(require(id).id());
    }

    private RefreshStore.Stored require(String id) {
        return store.find(id)
                .orElseThrow(() -> new WorkflowException(
                        WorkflowException.Code.REFRESH_UNKNOWN,
                        "There is no refresh '" + PrintableText.of(id)
                                + "'. `mobula assets refreshes` lists those that exist"));
    }
}
