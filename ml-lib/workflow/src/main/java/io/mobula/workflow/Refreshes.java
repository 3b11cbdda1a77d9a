package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duties;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.refresh.RefreshPlan;
import io.mobula.run.refresh.RefreshSource;
import io.mobula.run.refresh.RefreshStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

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
        RefreshPlan plan = plan(refresh);
        Map<String, String> obstacles = plan.obstacles(Set.of());
        return plan.jobs().stream()
                .map(job -> new Job(
                        job.workflow(),
                        List.copyOf(job.assets()),
                        job.partition().map(StoredPartition::key),
                        job.isDue(plan.reader()),
                        Optional.ofNullable(obstacles.get(job.id()))))
                .toList();
    }

    private RefreshPlan plan(Refresh refresh) {
        var plan = new RefreshPlan(store.journal(), refresh.request, client.now());
        boolean hasDates = refresh.request
                .selection()
                .from()
                .or(refresh.request.selection()::to)
                .isPresent();
        if (hasDates && refresh.request.addresses(plan.reader()).isEmpty())
            throw new IllegalArgumentException("The " + refresh + " has no period that has ended. Its partitions are "
                    + plan.reader()
                            .partitions(refresh.request.assets().getFirst())
                            .orElseThrow());
        return plan;
    }

    /** Stores the refresh, and returns its id. */
    @CanIgnoreReturnValue
    public String start(Refresh refresh) {
        RefreshPlan plan = plan(refresh);
        RefreshStore.checkStartable(client, plan);
        String id = store.journal().transact(change -> store.add(change, refresh.request, plan, Set.of()));
        Duties.startIfEmbedded(client, RefreshSource.DUTY);
        return id;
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
