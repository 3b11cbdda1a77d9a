package io.mobula.sim.scale;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Precedence;
import io.mobula.core.owner.OwnedStream;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.Shape;
import io.mobula.core.owner.TaskOptions;
import io.mobula.core.place.PlaceEvent;
import io.mobula.core.process.Port;
import io.mobula.core.process.Ports;
import io.mobula.core.process.ProcessCore;
import io.mobula.core.process.ProcessEffects;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A process with a real {@link ProcessCore}, for small tasks without refs, actors or failures. All other effects are errors. */
final class TaskProcess implements ProcessEffects {
    private static final Shape ONE_CPU =
            new Shape(1, new Demand(List.of(new Demand.Amount("cpu", Demand.UNIT))), Shape.Anywhere.ANYWHERE);
    private static final TaskOptions OPTIONS =
            new TaskOptions("square", ONE_CPU, 0, RetryRule.NONE, Precedence.NORMAL, Lifetime.JOB);

    /** The services of the simulated cluster. */
    interface Surroundings {
        long nowNanos();

        void send(ProcessId from, ProcessId to, Message message);

        /** Runs the action with the first step at or after this time. */
        void at(long nanos, TaskProcess process, Runnable action);
    }

    private final ProcessId self;
    private final Surroundings world;
    private final MessageSizes samples;
    private final ArrayDeque<Runnable> events = new ArrayDeque<>();
    private final ProcessCore core;
    private long submitted;
    private long ended;

    TaskProcess(ProcessId self, Demand capacity, Surroundings world, MessageSizes samples) {
        this.self = self;
        this.world = world;
        this.samples = samples;
        var ports = new Ports() {
            @Override
            public <E> Port<E> open(Consumer<E> handler) {
                return event -> events.add(() -> handler.accept(event));
            }
        };
        this.core = new ProcessCore(
                new ProcessCore.Settings(self, capacity, Long.MAX_VALUE, 1, Long.MAX_VALUE / 2, 0), ports, this);
    }

    ProcessId self() {
        return self;
    }

    /** Runs the action, and then all events that follow from it in this process. */
    void execute(Runnable action) {
        action.run();
        while (!events.isEmpty()) events.remove().run();
    }

    void heard(ControlEvent event) {
        core.handleControlEvent(event);
    }

    void arrived(ProcessId from, Message message) {
        core.arrived(from, message);
    }

    void submit() {
        long number = ++submitted;
        TaskId id = TaskId.root(self).child(number, 1);
        core.tasks()
                .submit(new OwnedTask(
                        self,
                        number,
                        id,
                        self,
                        OPTIONS,
                        samples.work(),
                        List.of(),
                        List.of(),
                        new Outcome[0],
                        Long.MAX_VALUE,
                        0,
                        id));
    }

    boolean hasOpenTasks() {
        return ended < submitted;
    }

    @Override
    public long nowNanos() {
        return world.nowNanos();
    }

    @Override
    public void checkGraceAt(long nanos) {
        world.at(nanos, this, () -> core.placer().accept(new PlaceEvent.GraceChecked(nowNanos())));
    }

    @Override
    public boolean send(ProcessId to, Message message) {
        world.send(self, to, message);
        return true;
    }

    /** A body takes one step. */
    @Override
    public void start(HostedTask task) {
        var end =
                new HostEvent.BodyEnded(task, new Outcome.Inline(samples.result(), List.of()), LargeCluster.STEP_NANOS);
        world.at(nowNanos() + LargeCluster.STEP_NANOS, this, () -> core.host().accept(end));
    }

    @Override
    public void complete(OwnedTask task, Outcome outcome, Sealing sealing) {
        if (outcome instanceof Outcome.Failed) throw new IllegalStateException(task + " has failed: " + outcome);
        ended++;
    }

    @Override
    public void forget(HostedTask task) {}

    /** {@link LargeCluster} confirms deaths for all processes. */
    @Override
    public void confirm(long index) {}

    @Override
    public void element(OwnedStream stream, long index, Outcome outcome) {
        throw notSimulated();
    }

    @Override
    public void restartElements(OwnedStream stream) {
        throw notSimulated();
    }

    @Override
    public long elementsLost(OwnedStream stream, ProcessId dead) {
        throw notSimulated();
    }

    @Override
    public void taken(HostedTask task, Message.Taken taken) {
        throw notSimulated();
    }

    @Override
    public void retryLater(OwnedTask task, int attempt, long delayNanos) {
        throw notSimulated();
    }

    @Override
    public void interrupt(HostedTask task) {
        throw notSimulated();
    }

    @Override
    public void fetchArguments(HostedTask task) {
        throw notSimulated();
    }

    @Override
    public void escape(OwnedTask task) {
        throw notSimulated();
    }

    @Override
    public void refReplaced(RefKey ref, Optional<RefKey> replacement) {
        throw notSimulated();
    }

    @Override
    public void makingAgain(OwnedTask task, ProcessId lostAt) {
        throw notSimulated();
    }

    @Override
    public void unwanted(RefKey ref, boolean alone) {
        throw notSimulated();
    }

    @Override
    public void resolved(long token, Outcome outcome) {
        throw notSimulated();
    }

    @Override
    public void freed(RefKey ref) {
        throw notSimulated();
    }

    @Override
    public void renewed(RefKey ref, Outcome outcome) {
        throw notSimulated();
    }

    @Override
    public void revived(RefKey ref, Optional<Outcome> known) {
        throw notSimulated();
    }

    @Override
    public void forgotten(RefKey ref) {
        throw notSimulated();
    }

    @Override
    public void persisted(long token, int copies) {
        throw notSimulated();
    }

    @Override
    public void askFetch(ProcessId asker, Outcome.Stored value) {
        throw notSimulated();
    }

    @Override
    public void askStore(ProcessId asker, CopyKey copy) {
        throw notSimulated();
    }

    @Override
    public void spare(List<CopyKey> copies) {
        throw notSimulated();
    }

    @Override
    public void drop(List<CopyKey> copies) {
        throw notSimulated();
    }

    @Override
    public void makeActor(HostedActor actor) {
        throw notSimulated();
    }

    @Override
    public void dropActor(HostedActor actor) {
        throw notSimulated();
    }

    @Override
    public void tell(DirectoryRequest request) {
        throw notSimulated();
    }

    @Override
    public void lookUp(ActorId actor) {
        throw notSimulated();
    }

    @Override
    public void recheckLater(ActorId actor, long delayNanos) {
        throw notSimulated();
    }

    private IllegalStateException notSimulated() {
        return new IllegalStateException(self + " runs only small tasks, which cannot have this effect");
    }
}
