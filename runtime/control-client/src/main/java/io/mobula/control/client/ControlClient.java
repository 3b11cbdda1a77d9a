package io.mobula.control.client;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.SessionException;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.ValueQuestion;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.DirectoryView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import io.mobula.core.place.BrokenPair;
import io.mobula.journal.JournalLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A node's client of the control log. It repeats each request until the log has answered or the configured limit has passed. */
public interface ControlClient extends AutoCloseable {
    /** This node's id, assigned by the log when the node joins. */
    ProcessId self();

    /** The living nodes, and the executors of the followed jobs, as last heard from the log. */
    ClusterView view();

    /** All that this process has heard from the log. Listeners may not have heard it yet. */
    PublishedState published();

    /**
     * Calls the listener with every event of the log: views, deaths, settlements, changes of actors and placement groups. Events come in the log's order, on one thread. Only
     * the first {@link ControlEvent.EarlierDeaths} comes on the calling thread, before this returns.
     */
    void subscribe(Consumer<ControlEvent> listener);

    /**
     * Makes sure that this process hears of the death of this driver or executor (CTL-22), and of the executors, actors and groups of its job (CTL-20). Does not block, and is cheap if it hears
     * of them already.
     *
     * @return whether it follows that process by now. If not, an event comes when it does, or when that process is known to be dead
     */
    default boolean follow(ProcessId process) {
        return true;
    }

    /** The view with the executors of all jobs. Asks the leader unless this process follows all jobs. */
    default CompletionStage<ClusterView> wholeView() {
        return CompletableFuture.completedFuture(view());
    }

    /** The actors and groups of all jobs. */
    default CompletionStage<DirectoryView> wholeDirectory() {
        return CompletableFuture.completedFuture(published().directory());
    }

    /** Asks the leader which of these copies the log names, and which values this node must keep (KEEP-7). */
    default CompletionStage<List<DurableValue>> namedValues(ValueQuestion question) {
        return CompletableFuture.failedFuture(new IllegalStateException(self() + " cannot ask a leader for values"));
    }

    /** Sets the listener that is called, a few times, when this node hears neither the leader nor other nodes. */
    default void onCutOff(Runnable listener) {}

    /** This node and the leader, while heartbeats go through a third node. */
    default Optional<BrokenPair> brokenLinkToLeader() {
        return Optional.empty();
    }

    /** Records a job in the log and returns the id of its driver. */
    CompletionStage<ProcessId> startJob(JobSpec spec);

    /** The job of a driver, from the local cache or the log. The log keeps the job of a dead driver as long as one of its detached actors lives. */
    CompletionStage<JobSpec> job(ProcessId driver);

    static SessionException noSuchJob(ProcessId driver) {
        String message = "The job of " + driver
                + " cannot be found: the driver has ended, or was never in this cluster. Start the driver again.";
        return new SessionException(ErrorCode.SESSION_CLOSED, message, null);
    }

    /** Whether the log certainly lacks the job. Only the text tells that, because a closed connection has the same code. */
    default CompletionStage<Boolean> isOver(ProcessId driver) {
        String text = noSuchJob(driver).detail();
        return job(driver).handle((_, failure) -> String.valueOf(failure).contains(text));
    }

    /** Asks the leader for the present home of a driver; empty if the driver is dead. Fails if no leader can tell. */
    default CompletionStage<Optional<ProcessId>> homeOf(ProcessId driver) {
        String message = self() + " cannot ask a leader for the home of " + driver;
        return CompletableFuture.failedFuture(new ConnectionException(ErrorCode.CONTROL_UNAVAILABLE, message, null));
    }

    /** All jobs in the log, including those that only have detached actors left. */
    CompletionStage<List<ListedJob>> jobs();

    /** Whether {@link #jobs} would list the job of this driver. Never answered from a cache. */
    default CompletionStage<Boolean> hasJob(ProcessId driver) {
        return jobs().thenApply(all -> all.stream().anyMatch(job -> job.driver().equals(driver)));
    }

    /** Sends a request to the directory of actors and placement groups. Changes are in the log before the answer arrives. */
    CompletionStage<DirectoryReply> ask(DirectoryRequest request);

    /**
     * Performs an operation of the command line, such as a drain or a change of the control nodes.
     *
     * <p>Failure: {@code CONTROL_UNAVAILABLE} within seconds if no majority of the control nodes answers.
     */
    default CompletionStage<OperationAnswer> operate(Operation operation) {
        return CompletableFuture.completedFuture(
                new OperationAnswer.Refused("This node is not in a cluster: it keeps its control log in memory only"));
    }

    /** Sets the quotas within which this node places actors and groups while it leads the control log. */
    default void setProjects(Map<ProjectName, Project> all) {}

    /** The log of the journal of runs; empty while this process keeps no replica of the control log. */
    default Optional<JournalLog> journal() {
        return Optional.empty();
    }

    /** Calls the listener when this node gets a replica of the control log, or at once if it has started with one. */
    default void onFirstReplica(Runnable listener) {}

    /** Records the death of a driver in the log. */
    CompletionStage<Void> driverDied(ProcessId driver, ControlEvent.Cause cause, String detail);

    /**
     * Records an executor, a process that runs the tasks of one job on this node, and returns its id.
     *
     * @param executor the job and the host; the host's id must be this node's id
     */
    CompletionStage<ProcessId> startExecutor(ClusterView.Executor executor);

    /** Records the death of an executor in the log. */
    CompletionStage<Void> executorDied(ControlEntry.ExecutorDown death);

    /** Reports that {@code process} has handled all deaths up to this index (REF-7). Idempotent; sent with the next heartbeat. */
    void confirm(ProcessId process, long index);

    /** Stops confirming deaths for the driver. If no node confirms for it within the driver grace, the log declares the driver dead. */
    void release(ProcessId driver);

    @Override
    void close();
}
