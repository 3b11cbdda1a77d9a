package io.mobula.process;

import io.mobula.core.actor.CallEvent;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Work;
import io.mobula.core.object.RefEvent;
import io.mobula.core.owner.FailedFetch;
import io.mobula.core.owner.OwnedStream;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.TaskEvent;
import io.mobula.core.place.PlaceEvent;
import io.mobula.core.process.ProcessEffects;
import io.mobula.system.LazyLogger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Carries out the effects that the core of a {@link LocalProcess} orders: sends messages, starts bodies, completes cells and sets timers. */
final class LocalEffects implements ProcessEffects {

    private static final Logger LOG = LazyLogger.of(LocalEffects.class);

    private final LocalProcess process;
    private final Arguments arguments;
    private final Backlog backlog;
    private final StreamWindows outflows;

    volatile ActorHost hosted = ActorHost.NONE;

    volatile Consumer<HostedTask> ended = _ -> {};

    volatile LongConsumer confirmed = _ -> {};
    volatile Consumer<ProcessId> executorWanted = _ -> {};
    volatile Consumer<Runnable> preparation = Runnable::run;

    /** The node that lends resources to this process. Set only in an executor, before its first task. */
    volatile @Nullable NodeLender lender;

    LocalEffects(LocalProcess process, Arguments arguments, Backlog backlog, StreamWindows outflows) {
        this.process = process;
        this.arguments = arguments;
        this.backlog = backlog;
        this.outflows = outflows;
    }

    @Override
    public void borrow(Demand lacking) {
        Objects.requireNonNull(lender, "this process has no node to borrow from")
                .borrow(lacking);
    }

    @Override
    public void giveBack(Demand units) {
        Objects.requireNonNull(lender, "this process has no node to return resources to")
                .giveBack(units);
    }

    @Override
    public void startExecutor(ProcessId job) {
        executorWanted.accept(job);
    }

    @Override
    public boolean follow(ProcessId other) {
        return process.directory().follow(other);
    }

    @Override
    public void prepare(Runnable done) {
        preparation.accept(done);
    }

    @Override
    public void unwanted(RefKey ref, boolean alone) {
        Cell cell = process.refs().own(ref);
        if (cell != null) process.refs().cancel(cell, alone);
    }

    @Override
    public long nowNanos() {
        return System.nanoTime();
    }

    @Override
    public boolean send(ProcessId to, Message message) {
        if (message instanceof Message.Push push && push.work() instanceof LocalWork work)
            work.cell().pushedTo(to);
        return process.links().send(to, message);
    }

    @Override
    public void fetchRepeated(FailedFetch failed) {
        process.links().fetchRepeated(failed);
    }

    @Override
    public void complete(OwnedTask task, Outcome outcome, Sealing sealing) {
        if (task.isRerun()) {
            madeAgain(task, outcome, sealing);
            return;
        }
        backlog.remove(task.work.sizeBytes());
        if (!task.options.isUnlisted())
            process.submitWatch().ended(task.job, task.options.name(), outcome, task.wasPushed());
        process.refs().complete((Cell) task.cell, outcome, sealing);
    }

    private void madeAgain(OwnedTask task, Outcome outcome, Sealing sealing) {
        RefKey ref = task.ref();
        ((Cell) task.cell).renew(outcome);
        process.refs().renewed(ref, outcome);
        if (sealing == Sealing.BY_SHELL) process.core().refs().accept(new RefEvent.Sealed(ref, outcome));
    }

    @Override
    public void revived(RefKey ref, Optional<Outcome> known) {
        process.refs().revived(ref, known);
    }

    @Override
    public void renewed(RefKey ref, Outcome outcome) {
        process.refs().renewed(ref, outcome);
    }

    @Override
    public void refReplaced(RefKey ref, Optional<RefKey> replacement) {
        process.refs().refReplaced(ref, replacement);
    }

    @Override
    public void makingAgain(OwnedTask task, ProcessId lostAt) {
        int attempts = 1 + task.options.maxRetries();
        process.refs().madeAgain(task.ref(), new RefRegistry.Recomputation(task.attempt(), attempts, lostAt));
        LOG.debug(
                "{} is made again, attempt {} of {}: its value was lost with {}",
                task,
                task.attempt(),
                attempts,
                lostAt);
    }

    @Override
    public void workRemembered(Work work) {
        ((LocalWork) work).remembered();
    }

    @Override
    public void workForgotten(Work work) {
        ((LocalWork) work).forgotten();
    }

    @Override
    public void persisted(long token, int copies) {
        process.refs().persisted(token, copies);
    }

    @Override
    public void askFetch(ProcessId asker, Outcome.Stored value) {
        arguments.bring(value, here -> process.core().send(asker, new Message.CopyReport(value.copy(), here)));
    }

    @Override
    public void askStore(ProcessId asker, CopyKey copy) {
        process.core().send(asker, new Message.CopyReport(copy, arguments.keep(copy)));
    }

    @Override
    public void spare(List<CopyKey> copies) {
        arguments.spare(copies);
    }

    @Override
    public void retryLater(OwnedTask task, int attempt, long delayNanos) {
        var _ = process.timers()
                .after(
                        task.options
                                .retry()
                                .withJitter(
                                        delayNanos, ThreadLocalRandom.current().nextDouble()),
                        () -> process.core().tasks().tell(new TaskEvent.RetryDue(task.number, attempt)));
    }

    @Override
    public void checkGraceAt(long nanos) {
        var _ = process.timers()
                .after(
                        nanos - System.nanoTime(),
                        () -> process.core().placer().accept(new PlaceEvent.GraceChecked(nowNanos())));
    }

    @Override
    public void fetchArguments(HostedTask task) {
        arguments.fetch(task, process.core().host());
    }

    @Override
    public void start(HostedTask task) {
        // Set the task before it starts, so that the cell clears it when the task ends.
        if (task.push.work() instanceof LocalWork work) work.cell().hostedHere(task);
        if (task.actor != null) hosted.begins(task);
        process.runner().start(task);
    }

    @Override
    public void interrupt(HostedTask task) {
        process.runner().interrupt(task);
        outflows.wake(task);
        process.overdue().interrupted(task);
    }

    @Override
    public void taken(HostedTask task, Message.Taken taken) {
        outflows.taken(task, taken);
    }

    @Override
    public void element(OwnedStream stream, long index, Outcome outcome) {
        ((Elements) stream.elements).arrived(index, stream.element(index), outcome);
    }

    @Override
    public void restartElements(OwnedStream stream) {
        ((Elements) stream.elements).restart();
    }

    @Override
    public long elementsLost(OwnedStream stream, ProcessId dead) {
        return ((Elements) stream.elements).lost(dead);
    }

    @Override
    public void forget(HostedTask task) {
        if (!process.overdue().keeps(task)) letGo(task);
    }

    void letGo(HostedTask task) {
        arguments.release(task);
        outflows.forget(task);
        ended.accept(task);
    }

    @Override
    public void escape(OwnedTask task) {
        process.refs().escape((Cell) task.cell);
    }

    /** Drops fetched copies of the object, too, because no other process tells this one to drop them. */
    @Override
    public void freed(RefKey ref) {
        process.actors().freed(ref).ifPresent(this::unreachable);
        if (process.refs().freed(ref) instanceof Outcome.Stored stored) arguments.drop(List.of(stored.copy()));
    }

    private void unreachable(ActorId actor) {
        tell(new DirectoryRequest.EndActor(actor, ActorEnd.UNREACHABLE, "no handle to it is left"));
    }

    @Override
    public void makeActor(HostedActor actor) {
        hosted.make(actor);
    }

    @Override
    public void dropActor(HostedActor actor) {
        hosted.drop(actor);
    }

    @Override
    public void recheckLater(ActorId actor, long delayNanos) {
        var _ = process.timers()
                .after(delayNanos, () -> process.core().calls().accept(new CallEvent.RecheckDue(actor)));
    }

    @Override
    public void lookUp(ActorId actor) {
        process.directory().lookUp(actor);
    }

    @Override
    public void resolved(long token, Outcome outcome) {
        process.refs().resolved(token, outcome);
    }

    /** Does nothing: fetched bytes stay until the owner frees the object or their room is needed. */
    @Override
    public void forgotten(RefKey ref) {}

    @Override
    public void confirm(long index) {
        confirmed.accept(index);
    }

    @Override
    public void drop(List<CopyKey> copies) {
        arguments.drop(copies);
    }

    @Override
    public void bundleReserved(DirectoryRequest.BundleReserved bundle, Optional<List<Integer>> gpuNumbers) {
        process.bundleReserved(bundle, gpuNumbers);
    }

    @Override
    public void tell(DirectoryRequest request) {
        process.tell(request);
    }
}
