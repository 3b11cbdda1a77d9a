package io.mobula.sim;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.object.RefEvent;
import io.mobula.core.owner.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Runs one simulation of three nodes and two drivers, with work and faults chosen by a seed. */
public final class SimWorld {
    private static final int NODES = 3;
    private static final int DRIVERS = 2;
    private static final long FAULTS_UNTIL = 4_000_000_000L;
    /**
     * Time for all work to end after the faults stop. Allows for the longest pause, delay, detection, restart, deadline
     * and grace, and as much again for the remaining work.
     */
    private static final long HEALED_BOUND = 60_000_000_000L;

    /** The part of that time in which restorable actors must send all their delayed answers. */
    private static final long REST_NANOS = 15_000_000_000L;

    /** The statistics of a finished run. */
    public record Report(
            long seed,
            long traceHash,
            long steps,
            int tasks,
            int succeeded,
            int failed,
            int deaths,
            SortedMap<String, Integer> probes) {}

    private final long seed;
    private final Trace trace = new Trace();
    private final Timeline timeline;
    private final SimNetwork network;
    private final SimControl control;
    private final SplittableRandom random;
    private final SimActors actors;
    private final SimRoute route;
    private final SimChecks checks;
    private final TreeMap<ProcessId, SimProcess> processes = new TreeMap<>();
    private final List<SimResult> submitted = new ArrayList<>();
    private final SimProbes probes = new SimProbes();
    private final SimSnapshots snapshots = new SimSnapshots();
    /** Every stored value ever made. */
    private final TreeMap<CopyKey, Long> made = new TreeMap<>();

    private boolean healed;

    private SimWorld(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        timeline = new Timeline(random.split(), trace);
        network = new SimNetwork(timeline, random.split(), this);
        control = new SimControl(this, random.split());
        actors = new SimActors(random.split());
        route = new SimRoute(this, random.split());
        checks = new SimChecks(this, control, processes);
    }

    /** Simulates one seed. Throws {@link SimFailure} if an invariant is violated. */
    public static Report run(long seed) {
        var world = new SimWorld(seed);
        try {
            return world.play();
        } catch (RuntimeException | AssertionError e) {
            throw new SimFailure(seed, world.trace.story(), e);
        }
    }

    Timeline timeline() {
        return timeline;
    }

    SimControl control() {
        return control;
    }

    SimChecks checks() {
        return checks;
    }

    SimActors actors() {
        return actors;
    }

    SimRoute route() {
        return route;
    }

    SimSnapshots snapshots() {
        return snapshots;
    }

    void reached(String probe) {
        probes.reached(probe);
    }

    boolean isHealed() {
        return healed;
    }

    void made(CopyKey copy, long number) {
        made.put(copy, number);
    }

    long made(CopyKey copy) {
        Long number = made.get(copy);
        if (number == null) throw new IllegalStateException(copy + " was never made");
        return number;
    }

    long valueOf(Outcome outcome) {
        return outcome instanceof Outcome.Stored stored ? made(stored.copy()) : SimValue.of(outcome);
    }

    SimNetwork network() {
        return network;
    }

    Map<ProcessId, SimProcess> processes() {
        return processes;
    }

    private Report play() {
        for (int i = 1; i <= NODES; i++) control.join(i);
        control.tick();
        var users = new ArrayList<SimUser>();
        for (int i = 1; i <= DRIVERS; i++) users.add(new SimUser(control.startDriver(), this, random.split()));
        users.forEach(SimUser::begin);
        new SimFaults(this, control, random.split()).begin(FAULTS_UNTIL);
        while (timeline.step(FAULTS_UNTIL)) {}
        healed = true;
        network.heal();

        users.forEach(SimUser::leave);
        endActors();
        long end = timeline.now() + HEALED_BOUND;
        while (timeline.step(end)) {}
        checks.checkEnd();
        return report();
    }

    /** Ends all actors and groups, so that no task waits for their resources for ever. */
    private void endActors() {
        for (ActorSpec actor : actors.all()) if (!SimActors.isRestorable(actor)) endActor(actor);
        timeline.after(REST_NANOS, "restorable actors have come to rest", () -> {
            processes.values().forEach(SimProcess::checkRestorables);
            actors.all().forEach(this::endActor);
            route.endAll();
        });
        for (GroupSpec group : actors.allGroups())
            control.ask(new DirectoryRequest.RemoveGroup(group.id(), "the run is over"));
    }

    private void endActor(ActorSpec actor) {
        control.ask(new DirectoryRequest.EndActor(actor.id(), ActorEnd.KILLED, "the run is over"));
    }

    SimProcess add(ProcessId id) {
        var process = new SimProcess(id, this, random.split());
        processes.put(id, process);

        return process;
    }

    void deliver(ProcessId from, ProcessId to, Message message) {
        SimProcess process = processes.get(to);
        if (process != null) process.arrive(from, message);
    }

    /** Whether the user was told that two nodes keep the ref's value. */
    boolean isPersisted(RefKey ref) {
        SimProcess owner = processes.get(ref.owner());
        SimResult result = owner == null ? null : owner.tasks().results().get(ref.run());
        return result != null && result.persisted;
    }

    void submitted(SimResult result) {
        submitted.add(result);
    }

    SimResult resultOf(HostedTask task) {
        SimProcess owner = processes.get(task.owner);
        SimResult result = owner == null ? null : owner.tasks().results().get(task.push.task());
        if (result == null) throw new IllegalStateException(task + " was never submitted");
        return result;
    }

    void completed(SimProcess owner, SimResult result, Outcome outcome) {
        result.complete(outcome);
        for (int i = 0; i < outcome.refsInside().size(); i++) {
            RefKey inside = outcome.refsInside().get(i);
            Script child = result.script.children().get(i);
            if (random.nextBoolean()) look(owner, result, inside, child);
            else take(owner, result, inside, child);
        }
        checks.check(result, outcome);
        if (result.target instanceof Shape.ActorLane(ActorId id, String _)
                && result.script.elements() == 0
                && !(outcome instanceof Outcome.Failed)
                && actors.isSavedFirst(id)) snapshots.seen(id, result.ref);
    }

    /** Checks later that a ref inside a live value can be read, unless its owner has died. */
    private void look(SimProcess process, SimResult holder, RefKey inside, Script child) {
        process.later(random.nextLong(1_000, 800_000_000), "look into " + holder, () -> {
            if (holder.holders == 0) return;
            process.reader().look(inside, outcome -> checks.checkInside(holder, inside, child, outcome));
        });
    }

    /** Holds a ref independently of the value that contained it. Later reads it, or passes it to a task. */
    private void take(SimProcess process, SimResult holder, RefKey inside, Script child) {
        if (holder.holders == 0) return; // nobody has seen the value
        process.core().refs().accept(new RefEvent.LocalHoldAdded(inside));
        int use = process.self().isNode() ? 0 : random.nextInt(4);
        process.later(random.nextLong(1_000, 800_000_000), "use what was in " + holder, () -> {
            if (use == 1) process.tasks().submitAfter(inside, child, holder.script.forwarded(holder.arguments));
            else if (use == 2) process.tasks().submitWith(inside, child.seed());
            else process.reader().look(inside, outcome -> checks.checkInside(holder, inside, child, outcome));
            process.core().refs().accept(new RefEvent.LocalHoldDropped(inside));
        });
    }

    /** Whether the actor has ended or is unknown to the directory. */
    boolean isOver(ActorId actor) {
        return control.directory().view().actor(actor).map(ActorRecord::isDead).orElse(true);
    }

    boolean isOver(GroupId group) {
        return control.directory()
                .view()
                .group(group)
                .map(record -> record.isRemoved())
                .orElse(true);
    }

    private Report report() {
        int failed = 0;
        int ended = 0;
        for (SimResult result : submitted) {
            if (result.outcome() == null) continue;
            ended++;
            if (result.outcome() instanceof Outcome.Failed) failed++;
        }
        return new Report(
                seed,
                trace.hash(),
                trace.steps(),
                submitted.size(),
                ended - failed,
                failed,
                control.deaths(),
                probes.all());
    }

    static String brief(Message message) {
        return switch (message) {
            case Message.Push push -> "Push " + push.task() + "." + push.push();
            case Message.Result result -> "Result " + result.task() + "." + result.push();
            default -> message.toString();
        };
    }
}
