package io.mobula.node;

import io.mobula.attach.message.LoanNotifier;
import io.mobula.attach.server.Attached;
import io.mobula.control.client.ControlClient;
import io.mobula.core.directory.DirectoryRequest.BundleReserved;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.share.UsageReport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node's handle to an assigned executor. The executor counts as alive until its process exits or is ready for another job, even if its connection breaks. */
final class ExecutorHandle implements Attached {
    final ProcessId job;
    final Assignment assignment;
    final ExecutorProcess process;
    /** The bundle that the executor was started for; null for the executor of a job. */
    final @Nullable BundleReserved bundle;

    private final ExecutorLoans loans;
    private final ControlClient control;
    private final CompletableFuture<ProcessId> identity = new CompletableFuture<>();
    private final Replacer replacer;
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private volatile Optional<JobOwner> keptFor = Optional.empty();
    private volatile boolean dismissed;
    private volatile boolean replaced;

    /** Starts a replacement for an executor that asks for one. */
    interface Replacer {
        void replace(ExecutorHandle handle, String why);
    }

    ExecutorHandle(
            Assignment assignment,
            ExecutorProcess process,
            ExecutorLoans loans,
            ControlClient control,
            Replacer replacer) {
        this(assignment, process, loans, control, replacer, null);
    }

    ExecutorHandle(
            Assignment assignment,
            ExecutorProcess process,
            ExecutorLoans loans,
            ControlClient control,
            Replacer replacer,
            @Nullable BundleReserved bundle) {
        this.job = assignment.job();
        this.assignment = assignment;
        this.process = process;
        this.bundle = bundle;
        this.loans = loans;
        this.control = control;
        this.replacer = replacer;
        if (bundle != null) loans.processStarted(bundle);
    }

    void enlisted(ProcessId self, LoanNotifier notifier) {
        loans.began(self, notifier);
        if (bundle == null) { // a bundle already counts in the node's own process
            loans.shares.began(self, notifier::allowed);
            loans.shares.expect(self, job);
        }
        identity.complete(self);
    }

    boolean hasEnlisted() {
        return identity.isDone();
    }

    /** Records the end of this executor. Calls {@code report} as soon as the control log has given it an id. */
    void finish(Consumer<ProcessId> report) {
        var _ = identity.thenAccept(report);
        finished.complete(null);
    }

    /** Completes with {@link #finish}. */
    CompletableFuture<Void> finished() {
        return finished.copy();
    }

    /** Frees the resources that the executor has borrowed. */
    void endLoans() {
        if (bundle != null) loans.processEnded(bundle);
        var _ = identity.thenAccept(loans::ended);
    }

    /** Lets the process run another job of this owner afterwards. */
    void keepFor(JobOwner owner) {
        keptFor = Optional.of(owner);
    }

    /** The owner whose next job the process may run; empty if it ends with this job. */
    Optional<JobOwner> keptFor() {
        return replaced ? Optional.empty() : keptFor;
    }

    /** Ends the executor of an ended job. Calls {@code onReady} if its process can run another job of that owner. */
    void release(Duration grace, Consumer<JobOwner> onReady) {
        if (dismissed) return;
        dismissed = true;
        keptFor()
                .ifPresentOrElse(
                        owner -> process.release(grace, () -> onReady.accept(owner)), () -> process.end(grace));
    }

    /** Stops an executor that is no longer needed. */
    void dismiss(Duration grace) {
        dismissed = true;
        process.end(grace);
    }

    boolean isDismissed() {
        return dismissed;
    }

    @Override
    public void replace(String why) {
        if (!replaced) replacer.replace(this, why);
    }

    /** Records that another executor takes the job's new work. */
    void markReplaced() {
        replaced = true;
    }

    boolean takesNew() {
        return !replaced;
    }

    @Override
    public ProcessId process() {
        return identity.join();
    }

    @Override
    public ProcessId job() {
        return job;
    }

    @Override
    public void messageReceived() {}

    @Override
    public void connectionLost() {}

    @Override
    public void confirm(long index) {
        control.confirm(process(), index);
    }

    @Override
    public void borrows(Demand lacking) {
        loans.asked(process(), lacking);
    }

    @Override
    public void uses(UsageReport report) {
        loans.shares.reported(process(), report);
    }

    @Override
    public void givesBack(Demand units) {
        loans.gaveBack(process(), units);
    }

    @Override
    public CompletionStage<Void> goodbye() {
        return CompletableFuture.completedFuture(null);
    }
}
