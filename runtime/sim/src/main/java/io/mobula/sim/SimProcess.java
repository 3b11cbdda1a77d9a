package io.mobula.sim;

import io.mobula.core.actor.CallEvent;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.host.HostDrainBlockers;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message;
import io.mobula.core.message.Message.BorrowAck.Standing;
import io.mobula.core.message.Message.ResultAck.Verdict;
import io.mobula.core.message.Outcome;
import io.mobula.core.object.RefEvent;
import io.mobula.core.owner.OwnedStream;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.TaskEvent;
import io.mobula.core.place.PlaceEvent;
import io.mobula.core.process.ProcessCore;
import io.mobula.core.process.ProcessEffects;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;

/** A simulated node or driver: the real {@link ProcessCore}, whose effects act on the simulated world. */
final class SimProcess implements ProcessEffects {

    static final long GRACE_NANOS = 300_000_000;

    private final ProcessId self;
    final SimWorld world;
    private final SimPorts ports;
    private final ProcessCore core;
    private final SplittableRandom random;
    private final DeadProcesses dead = new DeadProcesses();
    private final ArrayDeque<Runnable> whilePaused = new ArrayDeque<>();
    private final SimStore store;
    private final SimReader reader;
    private final SimTasks tasks;
    private final SimProcessActors actors;
    private final SimFetches fetches;
    /** Consumer progress that arrived before a stream's body started. Never iterated, because its order is random. */
    private final IdentityHashMap<HostedTask, Message.Taken> early = new IdentityHashMap<>();

    private boolean alive = true;
    private boolean paused;

    SimProcess(ProcessId self, SimWorld world, SplittableRandom random) {
        this.self = self;
        this.world = world;
        this.random = random;
        this.ports = new SimPorts(random.split());
        this.store = new SimStore(random.split());
        this.reader = new SimReader(this, world, random.split());
        long lineageBytes = random.nextInt(6) == 0 ? 2_000 : 1 << 20;
        this.core = new ProcessCore(
                new ProcessCore.Settings(
                        self, SimResources.capacity(self), Long.MAX_VALUE, 2, GRACE_NANOS, lineageBytes),
                ports,
                this);
        this.tasks = new SimTasks(this, world);
        this.actors = new SimProcessActors(this, world, random, dead);
        this.fetches = new SimFetches(this, world, store, random);
    }

    ProcessId self() {
        return self;
    }

    ProcessCore core() {
        return core;
    }

    boolean isAlive() {
        return alive;
    }

    SimTasks tasks() {
        return tasks;
    }

    /** Runs an action and the events that it causes. A dead process drops the action, and a paused one postpones it. */
    void execute(Runnable action) {
        if (!alive) return;
        if (paused) {
            whilePaused.add(action);
            return;
        }
        action.run();
        boolean leaves = random.nextInt(8) == 0; // imitates threads that handle the remaining events later
        while (ports.step()) {
            core.validate();
            if (leaves && random.nextInt(4) == 0) {
                world.timeline().after(random.nextLong(1_000, 200_000), self + " goes on", () -> execute(() -> {}));
                return;
            }
        }
    }

    void later(long delay, String what, Runnable action) {
        world.timeline().after(delay, self + ": " + what, () -> execute(action));
    }

    void kill() {
        alive = false;
        actors.processDied();
    }

    /** Checks the restorable actors, once they have had time to answer all calls. */
    void checkRestorables() {
        if (alive) actors.validate();
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        while (!whilePaused.isEmpty() && alive) execute(whilePaused.remove());
    }

    void arrive(ProcessId from, Message message) {
        execute(() -> {
            if (!dead.contains(from)) core.arrived(from, message);
        });
    }

    void control(ControlEvent event) {
        execute(() -> {
            if (event instanceof ControlEvent.Died died) {
                dead.add(died.process());
                store.freeAllOf(died.process());
            }
            core.handleControlEvent(event);
            switch (event) {
                case ControlEvent.Died died -> actors.callerDied(died.process());
                case ControlEvent.Directed(DirectoryChange change) -> actors.directoryChanged(change);
                case ControlEvent.Viewed(ClusterView view) ->
                    core.refs().accept(new RefEvent.ReplicaNodesChanged(SimControl.replicaNodes(view)));
                case ControlEvent.EarlierDeaths earlier -> dead.startWith(earlier.processes());
                case ControlEvent.HeardUpTo _, ControlEvent.Settled _ -> {}
            }
        });
    }

    boolean isDead(ProcessId process) {
        return dead.contains(process);
    }

    DirectoryReply ask(DirectoryRequest request) {
        return world.control().ask(request);
    }

    RefKey refOf(HostedTask task) {
        return world.resultOf(task).ref;
    }

    void reached(String probe) {
        world.reached(probe);
    }

    SimRouteCaller route() {
        return actors.route;
    }

    /** The results that a hosted task takes as arguments. */
    List<SimResult> arguments(HostedTask task) {
        SimResult owned = world.resultOf(task);
        return owned.arguments;
    }

    /** The number in a stored or inline value. */
    long valueOf(Outcome outcome) {
        return outcome instanceof Outcome.Stored stored ? world.made(stored.copy()) : SimValue.of(outcome);
    }

    Outcome store(HostedTask task, long number, List<RefKey> inside) {
        var copy = new CopyKey(world.resultOf(task).ref, task.push.push());
        store.made(copy);
        world.made(copy, number);
        return new Outcome.Stored(copy, self, 1 << 20, inside);
    }

    List<CopyKey> kept() {
        return store.kept();
    }

    /** Whether the process has no tasks, actors or values that would block a drain. */
    boolean isEmpty() {
        var remains = new AtomicReference<HostDrainBlockers>();
        core.host().accept(new HostEvent.DrainBlockersAsked(remains::set));
        return remains.get() != null && remains.get().isNothing() && kept().isEmpty();
    }

    SimFetches fetches() {
        return fetches;
    }

    SimReader reader() {
        return reader;
    }

    @Override
    public long nowNanos() {
        return world.timeline().now();
    }

    @Override
    public boolean follow(ProcessId other) {
        return world.control().follow(self, other);
    }

    @Override
    public boolean send(ProcessId to, Message message) {
        if (dead.contains(to)) return false;
        follow(to);
        if (message instanceof Message.Push push) {
            SimResult result = tasks.results().get(push.task());
            if (result != null) world.checks().pushed(result, to);
        }
        switch (message) {
            case Message.ResultAck ack when ack.verdict() == Verdict.STALE -> world.reached(SimProbes.STALE);
            case Message.BorrowAck ack when ack.standing() == Standing.FREED -> world.reached(SimProbes.BORROW_FREED);
            default -> {}
        }
        world.network().send(self, to, message);
        return true;
    }

    @Override
    public void unwanted(RefKey ref, boolean alone) {
        throw new AssertionError("nobody cancels " + ref + " from elsewhere");
    }

    @Override
    public void complete(OwnedTask task, Outcome outcome, Sealing sealing) {
        var result = (SimResult) task.cell;
        if (task instanceof OwnedStream stream) ((SimStreamConsumer) stream.elements).ended(stream, outcome);
        if (task.isRerun()) {
            result.renew(outcome);
            if (sealing == Sealing.BY_SHELL) core.refs().accept(new RefEvent.Sealed(result.ref, outcome));
            world.checks().madeAgain(result, outcome);
            return;
        }
        if (outcome instanceof Outcome.Stored || !outcome.refsInside().isEmpty()) tasks.escape(result);
        if (result.escaped && sealing == Sealing.BY_SHELL) core.refs().accept(new RefEvent.Sealed(result.ref, outcome));
        result.arguments.forEach(tasks::drop);
        world.completed(this, result, outcome);
    }

    @Override
    public void element(OwnedStream stream, long index, Outcome outcome) {
        ((SimStreamConsumer) stream.elements).arrived(stream, index, outcome, random.nextLong(10_000, 5_000_000));
    }

    @Override
    public void restartElements(OwnedStream stream) {}

    @Override
    public long elementsLost(OwnedStream stream, ProcessId dead) {
        return Long.MAX_VALUE;
    }

    @Override
    public void taken(HostedTask task, Message.Taken taken) {
        if (task.run instanceof SimBody body) body.taken(taken);
        else early.put(task, taken);
    }

    @Override
    public void escape(OwnedTask task) {
        tasks.escape((SimResult) task.cell);
    }

    @Override
    public void freed(RefKey ref) {
        SimResult result = tasks.results().get(ref.run());
        if (result != null && !result.ref.equals(ref)) return; // an element
        if (result == null || result.holders > 0)
            throw new IllegalStateException("REF-4: " + ref + " was freed under a holder");
        if (result.recomputing) world.reached(SimProbes.ABANDONED);
        result.freed = true;
        if (result.outcome() instanceof Outcome.Stored stored && stored.at().equals(self)) store.free(stored.copy());
    }

    @Override
    public void revived(RefKey ref, Optional<Outcome> known) {
        if (!tasks.result(ref).freed) throw new IllegalStateException("TASK-8: " + ref + " was revived and not freed");
    }

    @Override
    public void renewed(RefKey ref, Outcome outcome) {
        world.reached(outcome instanceof Outcome.Failed ? SimProbes.NOT_MADE_AGAIN : SimProbes.PROMOTED);
        tasks.result(ref).renew(outcome);
        world.checks().madeAgain(tasks.result(ref), outcome);
    }

    @Override
    public void refReplaced(RefKey ref, Optional<RefKey> replacement) {
        if (replacement.isEmpty()) return;
        if (!replacement.get().object().equals(ref.object()) || !world.control().isDead(ref.owner()))
            throw new IllegalStateException("REF-11: " + replacement.get() + " takes the place of " + ref);
        world.reached(SimProbes.REF_REPLACED);
    }

    @Override
    public void makingAgain(OwnedTask task, ProcessId lostAt) {
        SimResult result = tasks.result(task.ref());
        world.reached(SimProbes.MADE_AGAIN);
        if (result.freed) world.reached(SimProbes.ARGUMENT_MADE_AGAIN);
        result.recomputing = true;
        result.startsInRecomputation = 0;
    }

    @Override
    public void persisted(long token, int copies) {
        reader.persisted(token, copies);
    }

    @Override
    public void askFetch(ProcessId asker, Outcome.Stored value) {
        fetches.askFetch(asker, value);
    }

    @Override
    public void askStore(ProcessId asker, CopyKey copy) {
        core.send(asker, new Message.CopyReport(copy, store.keep(copy)));
    }

    @Override
    public void spare(List<CopyKey> copies) {
        for (CopyKey copy : copies) if (store.spare(copy)) world.reached(SimProbes.SPARED);
    }

    @Override
    public void resolved(long token, Outcome outcome) {
        reader.resolved(token, outcome);
    }

    @Override
    public void forgotten(RefKey ref) {
        store.forget(ref);
    }

    @Override
    public void confirm(long index) {
        world.control().confirmed(self, index);
    }

    @Override
    public void retryLater(OwnedTask task, int attempt, long delayNanos) {
        later(delayNanos, "retry of " + task, () -> core.tasks().tell(new TaskEvent.RetryDue(task.number, attempt)));
    }

    @Override
    public void checkGraceAt(long nanos) {
        later(nanos - nowNanos(), "grace ends", () -> core.placer().accept(new PlaceEvent.GraceChecked(nowNanos())));
    }

    @Override
    public void fetchArguments(HostedTask task) {
        fetches.fetchArguments(task);
    }

    @Override
    public void start(HostedTask task) {
        world.checks().started(self, task);
        Message.Taken known = early.remove(task);
        var body = new SimBody(this, task, known == null ? new Message.Taken(0, 0, 0, 0) : known);
        task.run = body;
        SimRestorable restorable = SimActorInstance.restorable(task);
        if (restorable != null) restorable.starts(task);
        later(random.nextLong(1_000, 50_000), "body of " + task + " begins", body::begin);
    }

    @Override
    public void interrupt(HostedTask task) {
        if (task.run instanceof SimBody body) body.interrupt();
    }

    @Override
    public void forget(HostedTask task) {
        early.remove(task);
        if (task.run instanceof SimBody body) body.forgotten();
        SimRestorable restorable = SimActorInstance.restorable(task);
        if (restorable != null) restorable.forgotten(task);
    }

    @Override
    public void drop(List<CopyKey> copies) {
        copies.forEach(store::free);
    }

    /** Delivers a request late and sometimes twice, because the runtime repeats requests until they are answered. */
    @Override
    public void tell(DirectoryRequest request) {
        for (int times = random.nextInt(5) == 0 ? 2 : 1; times > 0; times--)
            later(
                    random.nextLong(100_000, 20_000_000),
                    "tells " + request,
                    () -> world.control().ask(request));
    }

    @Override
    public void makeActor(HostedActor actor) {
        actors.makeActor(actor);
    }

    @Override
    public void dropActor(HostedActor actor) {
        actors.dropActor(actor);
    }

    @Override
    public void lookUp(ActorId actor) {
        actors.lookUp(actor);
    }

    @Override
    public void recheckLater(ActorId actor, long delayNanos) {
        later(delayNanos, "looks again for " + actor, () -> core.calls().accept(new CallEvent.RecheckDue(actor)));
    }

    @Override
    public String toString() {
        return core + (alive ? "" : " dead");
    }
}
