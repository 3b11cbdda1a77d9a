package io.mobula.workflow.library;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ThisProgram;
import io.mobula.api.spi.Transaction;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RunLease;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Moves a saved sweep or training run to the cluster. It becomes a workflow whose step claims the run, loads its
 * <i>plan</i>, which is the user's code and options, and steers it.
 */
public final class DetachedRuns {
    /** The rule of the step. It retries failures of Mobula; those of trials and ranks have their own rules. */
    public static final Retry RETRY = Retry.times(5)
            .on(MobulaException.class)
            .on(IllegalStateException.class)
            .backoff(Duration.ofSeconds(1), 2);

    private static final String PLAN_SLOT = "plan";

    private DetachedRuns() {}

    /** @param title names the run at the start of a sentence, such as {@code Sweep digits} */
    public static void requireCluster(Mobula mobula, String title) {
        if (RunStorage.of(mobula).isEmbedded())
            throw new IllegalStateException(title + " cannot be detached: without a cluster, all work ends with this"
                    + " program. Set MOBULA_ADDRESS to a cluster, or use resume()");
    }

    /**
     * Gives a run that this program holds to the decider. Returns when the plan and the program's jars are on disk.
     *
     * @param write writes a change with the lease, and throws if the lease has ended
     */
    public static void handOver(
            Mobula mobula,
            RunLease lease,
            Value plan,
            Workflow.Durable<@Nullable Void, @Nullable Void> steps,
            Consumer<Transaction> write) {
        String id = lease.data().id();
        var change = new Transaction();
        lease.data().put(change, PLAN_SLOT, new RunData.OneValue(plan));
        write.accept(change);
        lease.release(State.PAUSED, "");
        Workflow<@Nullable Void, @Nullable Void> workflow =
                Workflow.durable(id.substring(0, id.lastIndexOf('-')), steps);
        // Finding a paused run with a workflow continues it with that workflow.
        var _ = Workflows.on(mobula).<@Nullable Void>find(workflow, id);
    }

    /** Claims the run of the step on this thread. Earlier attempts of the step can no longer write. */
    public static RunLease claim(Mobula mobula) {
        return new AttachedRuns(mobula, RunStorage.of(mobula))
                .claimForStep(StepContext.current().run());
    }

    /** Loads the plan with the classes of this thread. Refs within it then belong to this process. */
    public static Object plan(RunData run) {
        var values = new Values(run.storage(), ThisProgram.loader(DetachedRuns.class));
        return Objects.requireNonNull(values.load(
                run.get(PLAN_SLOT, RunData.OneValue.class).orElseThrow().value()));
    }
}
