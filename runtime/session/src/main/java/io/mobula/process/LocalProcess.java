package io.mobula.process;

import io.mobula.api.spi.system.CudaDevices;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Work;
import io.mobula.core.object.RefEvent;
import io.mobula.core.object.ReplicaNodes;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.TaskEvent;
import io.mobula.core.process.ProcessCore;
import io.mobula.core.process.ProcessEffects;
import io.mobula.executor.BodyInvoker;
import io.mobula.executor.BodyWatch;
import io.mobula.executor.Runner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A Mobula process within this JVM: its core, and the services that carry out the core's effects. */
public final class LocalProcess implements AutoCloseable {
    private final Map<Object, Object> parts = new ConcurrentHashMap<>();
    private final ProcessCore core;
    private final LocalEffects effects;
    private final Links links;
    private final Runner runner;
    private final Timers timers = new Timers();
    private final OverdueBodies overdue;
    private final Backlog backlog;
    private final RefRegistry refs;
    private final ProcessReports reports;
    private final Shapes shapes = new Shapes();
    private final ActorRegistry actors = new ActorRegistry(shapes);
    private final GroupRegistry groups = new GroupRegistry(shapes);
    private final DirectoryAccess directory;
    private volatile Supplier<ReplicaNodes> replicaNodes = () -> ReplicaNodes.NONE;
    private volatile BodyWatch watch = BodyWatch.NONE;
    private volatile SubmitWatch submitWatch = SubmitWatch.NONE;

    private volatile @Nullable OwnProcesses processes;
    private volatile boolean draining;

    private final HeapLimit heap = new HeapLimit();
    private final StreamWindows streamWindows = new StreamWindows();
    private final RefNumbers numbers = new RefNumbers();
    private final AtomicReference<CompletableFuture<Void>> nextDeaths =
            new AtomicReference<>(new CompletableFuture<>());
    private volatile boolean closing;

    public LocalProcess(
            ProcessCore.Settings settings,
            Links links,
            DirectoryClient directory,
            Arguments arguments,
            BodyInvoker invoker,
            long backlogBytes) {
        this.links = links;
        this.backlog = new Backlog(backlogBytes);
        this.effects = new LocalEffects(this, arguments, backlog, streamWindows);
        this.runner = new Runner("mobula-worker", invoker, this::ran);
        this.core = new ProcessCore(settings, Combiner.PORTS, effects);
        this.overdue = new OverdueBodies(core.host(), timers, effects::letGo);
        this.refs = new RefRegistry(core);
        this.reports = new ProcessReports(core);
        this.directory = new DirectoryAccess(directory, timers, actors, groups, core);
    }

    public RefRegistry refs() {
        return refs;
    }

    public Shapes shapes() {
        return shapes;
    }

    /** Ends a job: none of its tasks will be submitted here again. */
    public void endJob(ProcessId job) {
        shapes.forget(job);
        core.endJob(job);
    }

    public ActorRegistry actors() {
        return actors;
    }

    public GroupRegistry groups() {
        return groups;
    }

    public DirectoryAccess directory() {
        return directory;
    }

    public ProcessReports reports() {
        return reports;
    }

    /** Sets the host of the actors that live here. */
    public void setActorHost(ActorHost host) {
        effects.hosted = host;
    }

    /** Handles an event from the control log. */
    public void handleControlEvent(ControlEvent event) {
        if (event instanceof ControlEvent.Directed directed) directory.changed(directed);
        else core.handleControlEvent(event);
        switch (event) {
            case ControlEvent.Directed(DirectoryChange change) -> {
                for (ActorRecord actor : change.actors()) if (actor.isDead()) effects.hosted.actorDied(actor.id());
            }
            case ControlEvent.Died died -> effects.hosted.callerDied(died.process());
            case ControlEvent.Viewed _ -> core.refs().accept(new RefEvent.ReplicaNodesChanged(replicaNodes.get()));
            case ControlEvent.EarlierDeaths earlier -> effects.hosted.diedEarlier(earlier.processes());
            case ControlEvent.HeardUpTo _, ControlEvent.Settled _ -> {}
        }
        if (event instanceof ControlEvent.Died || event instanceof ControlEvent.EarlierDeaths)
            nextDeaths.getAndSet(new CompletableFuture<>()).complete(null);
    }

    /** Completes when this process has heard of further deaths. Dependent stages must not block. */
    public CompletableFuture<Void> nextDeaths() {
        return nextDeaths.get();
    }

    /** Confirms all future deaths, if this process is sure to owe nothing for them (REF-8). Call it only when nothing can be sent to other processes any more. */
    public void disconnected() {
        core.refs().accept(new RefEvent.Disconnected());
    }

    /** Sets the listener that is called when a hosted task's record is removed, to release the refs of its answer. */
    public void onTaskRemoved(Consumer<HostedTask> listener) {
        effects.ended = listener;
    }

    /** Starts or ends the drain of this process. */
    public void setDraining(boolean wanted) {
        draining = wanted;
        if (wanted) core.host().accept(new HostEvent.DrainStarted());
        else core.host().accept(new HostEvent.DrainEnded());
    }

    public boolean isDraining() {
        return draining;
    }

    public void setLender(NodeLender node) {
        effects.lender = node;
    }

    /** Sets the observer of ended tasks. Must be called before the first task runs. */
    public void watchedBy(BodyWatch observer) {
        watch = observer;
    }

    /** Must be called before the first task is submitted. */
    public void setSubmitWatch(SubmitWatch observer) {
        submitWatch = observer;
    }

    public SubmitWatch submitWatch() {
        return submitWatch;
    }

    private void ran(HostedTask task, Outcome outcome, long startNanos, long endNanos) {
        watch.ran(task, outcome, startNanos, endNanos);
        core.host().accept(new HostEvent.BodyEnded(task, outcome, endNanos - startNanos));
        overdue.ended(task);
        // Long bodies fill no batch. A monitor that wrote their results would interrupt them at each of its ticks.
        if (runner.hasLongBodies()) links.flushTo(task.owner);
    }

    /** An object of a higher layer that exists once in this process. It is made at the first request for its key. */
    public <T> T part(Object key, Class<T> type, Supplier<T> make) {
        Object known = parts.get(key);
        return type.cast(known != null ? known : parts.computeIfAbsent(key, _ -> make.get()));
    }

    public HeapLimit heap() {
        return heap;
    }

    /** Tasks that still run although they were interrupted. */
    public OverdueBodies overdue() {
        return overdue;
    }

    /**
     * Called when an actor call ends after its method has returned: it waited for a stage or a snapshot.
     *
     * @param startNanos the time when it began
     */
    public void ranOn(HostedTask task, Outcome outcome, long startNanos) {
        long endNanos = System.nanoTime();
        watch.ranOn(task, outcome, startNanos, endNanos);
        core.host().accept(new HostEvent.BodyEnded(task, outcome, endNanos - startNanos));
    }

    /** Whether this process has no others to work with. */
    @SuppressWarnings("ReferenceEquality") // NONE is a single object
    public boolean isAlone() {
        return links == Links.NONE;
    }

    /** The number of tasks submitted here that have not ended. */
    public long openTasks() {
        return backlog.count();
    }

    /** Requests the cell's outcome. Asks the owner of another process's ref, once; starts the source of an own one. */
    public void requestOutcome(Cell cell) {
        if (cell.isDone()) return;
        if (cell.owner.equals(self())) cell.make();
        else refs.ask(cell);
    }

    /** Sets the listener that tells the control log up to which entry this process has handled deaths (REF-7). */
    public void onDeathsHandled(LongConsumer listener) {
        effects.confirmed = listener;
    }

    /** Completes an own object that was made by this process and not by a task. */
    public void complete(Cell cell, Outcome outcome) {
        refs.complete(cell, outcome, ProcessEffects.Sealing.BY_SHELL);
    }

    public ProcessCore core() {
        return core;
    }

    public Runner runner() {
        return runner;
    }

    public Links links() {
        return links;
    }

    public Timers timers() {
        return timers;
    }

    public ProcessId self() {
        return core.self();
    }

    /** A unique number for the next ref that this process owns. */
    public long nextNumber() {
        return numbers.next();
    }

    /** A unique number for an actor call. It assigns the call to the shard of its concurrency group. */
    public long nextNumber(OutgoingCalls.Group lane) {
        return lane.numbers.next(
                () -> core.tasks().runOfLane(numbers.draw(core.tasks().size()), lane.shape));
    }

    /**
     * Counts work that is about to be submitted; {@link #submit} must follow. The two are separate because calls must
     * be submitted in order: an earlier call must not wait here after a later one was submitted.
     *
     * @return false if too much work is queued; then call {@link #awaitRoom} before {@code submit}
     */
    public boolean takeRoom(Work work) {
        return backlog.add(work.sizeBytes());
    }

    public void awaitRoom() {
        backlog.await();
    }

    /** Like {@link #awaitRoom}, for a running task, which should give up its CPU meanwhile. */
    public void awaitRoomInBody() {
        backlog.awaitInBody();
    }

    /** Submits a task that was counted by {@link #takeRoom}. */
    public void submit(OwnedTask task) {
        if (!task.options.isUnlisted()) submitWatch.submitted(task.job, task.options.name());
        core.tasks().submit(task);
    }

    /** Sets the source of the nodes that may keep values, as of the latest view. */
    public void setReplicaNodes(Supplier<ReplicaNodes> view) {
        replicaNodes = view;
    }

    public int nodeCount() {
        return replicaNodes.get().nodes().size();
    }

    /** The flow control of a stream whose task runs here. */
    public StreamWindow streamWindow(HostedTask task) {
        return streamWindows.of(task);
    }

    /** Sets the starter of separate processes. Used only on a node. */
    public void setProcessStarter(OwnProcesses starter) {
        processes = starter;
    }

    /** Sets the listener that is told of jobs whose owners ask for an executor. Used only on a node. */
    public void onExecutorWanted(Consumer<ProcessId> listener) {
        effects.executorWanted = listener;
    }

    /** Sets the work that prepares this process for tasks. It must not block, and runs its argument at the end. */
    public void setPreparation(Consumer<Runnable> preparation) {
        effects.preparation = preparation;
    }

    /** Sends a request to the directory without waiting for the answer. */
    public void tell(DirectoryRequest request) {
        var _ = directory.askForLong(request);
    }

    /** Starts the bundle's own process if it asks for one, and otherwise tells the directory. */
    void bundleReserved(DirectoryRequest.BundleReserved reserved, Optional<List<Integer>> gpuNumbers) {
        OwnProcesses starter = processes;
        GroupRecord group = groups.latest(reserved.bundle().group());
        if (starter == null || group == null || group.spec().process().isEmpty()) tell(reserved);
        else if (!group.isRemoved())
            starter.start(group.spec().withVariables(CudaDevices.environment(gpuNumbers)), reserved);
    }

    /** Whether {@link #endOpenWaits} has begun. */
    public boolean isClosing() {
        return closing;
    }

    /** Ends all open waits, because no other process answers any longer. Tasks that are submitted later end at once. */
    public void endOpenWaits() {
        closing = true;
        core.tasks().tellAll(new TaskEvent.Closed());
        refs.close();
        actors.close();
    }

    @Override
    public void close() {
        endOpenWaits();
        core.host().accept(new HostEvent.ActorsEnd());
        effects.hosted.awaitDropped();
        timers.close();
        runner.close();
    }
}
