package io.mobula.sim;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.DeathList;
import io.mobula.core.control.DirectoryLeader;
import io.mobula.core.control.Draining;
import io.mobula.core.control.EntryAnswer;
import io.mobula.core.control.Job;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.Settlement;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.Directory;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.host.HostEvent;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.object.ReplicaNodes;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

/** Simulates the control log and its leader, with the real state and settlement. Faults, not heartbeats, decide who is declared dead. */
final class SimControl {
    private static final long NODE_TIMEOUT = 300_000_000;
    private static final long TICK = 100_000_000;
    private static final long QUIET_TICK = 5_000_000_000L;

    private final SimWorld world;
    private final SplittableRandom random;
    private final DirectoryLeader directory = new DirectoryLeader(SimProcess.GRACE_NANOS);
    private final Settlement settlement = new Settlement(ControlState.EMPTY);
    private final SimUpdates updates;
    private ControlState state = ControlState.EMPTY;
    private long requests;

    SimControl(SimWorld world, SplittableRandom random) {
        this.world = world;
        this.random = random;
        this.updates = new SimUpdates(world, random.split(), settlement, this::settle);
    }

    private EntryAnswer apply(ControlEntry entry) {
        ControlState.Applied applied = state.apply(entry);
        List<ControlEvent.Died> deaths = applied.state().published().deaths().after(state.lastDeath());
        state = applied.state();
        settlement.applied(state);
        for (ControlEvent.Died died : deaths) {
            updates.died(died.process());
            SimProcess zombie = world.processes().get(died.process());
            world.timeline().after(updates.delayNanos(), died.process() + " hears of its death", () -> ended(zombie));
        }
        updates.applied(state);
        return applied.answer();
    }

    /** Logs an entry, and then all that the directory decides. */
    private EntryAnswer log(ControlEntry entry) {
        EntryAnswer answer = apply(entry);
        decide();
        return answer;
    }

    private void decide() {
        List<DirectoryEntry> steps =
                directory.steps(state, List.of(), world.timeline().now());
        if (!steps.isEmpty()) log(new ControlEntry.Directed(steps));
    }

    /** Applies a request to the directory, and returns its reply. */
    DirectoryReply ask(DirectoryRequest request) {
        var entry = new ControlEntry.Directed(
                directory.steps(state, List.of(request), world.timeline().now()));
        DirectoryReply reply = log(entry).replies().getFirst();
        return directory().latest(reply);
    }

    Directory directory() {
        return state.directory();
    }

    /** Makes the periodic decisions and heartbeats, and schedules the next tick. */
    void tick() {
        decide();
        updates.heartbeats();
        boolean quiet = world.isHealed() && isAtRest();
        world.timeline().after(quiet ? QUIET_TICK : TICK, "the leader ticks", this::tick);
    }

    boolean isDead(ProcessId id) {
        return state.published().deaths().contains(id);
    }

    /** Whether the process is dead, and its death is settled. */
    boolean isSettled(ProcessId id) {
        DeathList deaths = state.published().deaths();
        return isDead(id)
                && deaths.after(deaths.settled()).stream()
                        .noneMatch(died -> died.process().equals(id));
    }

    private boolean isMember(ProcessId node) {
        return state.members().containsKey(node);
    }

    private boolean isDraining(ProcessId node) {
        return state.published().view().draining(node).isPresent();
    }

    void confirmed(ProcessId process, long index) {
        updates.confirmed(process, index);
    }

    /** Makes the process follow the job, as it does for each peer, actor or group that it uses. Returns whether it does so by now. */
    boolean follow(ProcessId process, ProcessId job) {
        return updates.follow(process, job);
    }

    private void settle() {
        settlement.ofMost().ifPresent(entry -> {
            if (entry.index() < state.lastDeath()) world.reached(SimProbes.SETTLED_BEFORE_LATER_DEATH);
            world.timeline().after(random.nextLong(100_000, 5_000_000), entry + " is committed", () -> apply(entry));
        });
    }

    /** Whether every death is settled, and every process has heard everything. */
    boolean isAtRest() {
        return state.published().deaths().settled() == state.lastDeath() && updates.allAreUpToDate();
    }

    int deaths() {
        return (int) state.lastDeath();
    }

    /** Starts the next incarnation of a node. The log declares the previous one dead if it is still a member. */
    void join(int number) {
        boolean up = world.processes().values().stream()
                .anyMatch(process -> process.isAlive()
                        && process.self().isNode()
                        && process.self().number() == number);
        if (up) return; // the supervisor starts one at a time
        Demand capacity = SimResources.capacity(ProcessId.node(number, 1));
        var node = new NodeDescription("node-" + number, "host", "host:" + number, "", capacity, 0);
        start(new ControlEntry.NodeJoined(request(), node, number == 1 ? NodeRole.CONTROL : NodeRole.WORKER, ""));
    }

    SimProcess startDriver() {
        JobShare share = SimResources.share(ProcessId.driver(state.lastDriver() + 1))
                .orElseThrow()
                .jobShare();
        return start(new ControlEntry.JobStarted(
                request(), new Job("job", state.members().firstKey(), List.of(), share)));
    }

    private SimProcess start(ControlEntry birth) {
        SimProcess process = world.add(log(birth).process().orElseThrow());
        updates.started(process);
        return process;
    }

    private UUID request() {
        return new UUID(0, ++requests);
    }

    /** The actor's node, unless it is draining or the last usable node. */
    Optional<SimProcess> expendableHostOf(ActorId actor) {
        Optional<ActorRecord> record = directory().view().actor(actor);
        if (record.isEmpty() || !(record.get().state() instanceof ActorRecord.Alive(ProcessId at)))
            return Optional.empty();
        List<SimProcess> nodes = world.processes().values().stream()
                .filter(process -> process.isAlive() && process.self().isNode() && !isDraining(process.self()))
                .toList();
        return nodes.size() < 2
                ? Optional.empty()
                : nodes.stream().filter(node -> node.self().equals(at)).findFirst();
    }

    void crashed(SimProcess process) {
        world.network().died(process.self());
        if (!process.self().isNode()) {
            vanished(process);
            return;
        }
        process.kill();
        int number = process.self().number();
        if (random.nextBoolean()) declareLater(process.self());
        world.timeline()
                .after(random.nextLong(100_000_000, 900_000_000), "node " + number + " restarts", () -> join(number));
    }

    /** Ends a driver. The messages that it has sent still arrive, unless the network was told of its death. */
    void vanished(SimProcess driver) {
        driver.kill();
        world.timeline()
                .after(
                        NODE_TIMEOUT,
                        "control declares " + driver.self(),
                        () -> log(new ControlEntry.DriverDown(driver.self(), Cause.SESSION_LOST, "simulated")));
    }

    /** Drains a node. It restarts once it is empty; if the time limit comes first, the drain is cancelled. */
    void drained(SimProcess node, long limitNanos) {
        if (!isMember(node.self()) || isDraining(node.self())) return;
        log(new ControlEntry.NodeDraining(new Draining(node.self(), Draining.Aim.LEAVE, 0)));
        node.later(0, "is drained", () -> node.core().host().accept(new HostEvent.DrainStarted()));
        leaveOrStay(node, world.timeline().now() + limitNanos);
    }

    private void leaveOrStay(SimProcess node, long endNanos) {
        world.timeline().after(random.nextLong(1_000_000, 50_000_000), node.self() + " is drained", () -> {
            if (!node.isAlive() || !isDraining(node.self())) return;
            if (node.isEmpty()) {
                node.kill();
                world.network().died(node.self());
                join(node.self().number());
            } else if (world.timeline().now() < endNanos) {
                leaveOrStay(node, endNanos);
            } else {

                node.execute(() -> node.core().host().accept(new HostEvent.DrainEnded()));
                log(new ControlEntry.NodeUndrained(node.self()));
            }
        });
    }

    /** Pauses a process. It is declared dead if the pause exceeds the node timeout. */
    void paused(SimProcess process, long nanos) {
        process.pause();
        if (nanos > NODE_TIMEOUT) declareLater(process.self());
        world.timeline().after(nanos, process.self() + " is continued", process::resume);
    }

    private void declareLater(ProcessId id) {
        world.timeline()
                .after(
                        NODE_TIMEOUT,
                        "control declares " + id,
                        () -> log(new ControlEntry.NodeDown(id, Cause.UNREACHABLE, "simulated")));
    }

    /** Restarts a process that kept running until it learned that it was declared dead. */
    private void ended(SimProcess zombie) {
        if (!zombie.isAlive()) return;
        zombie.kill();
        world.network().died(zombie.self());
        join(zombie.self().number());
    }

    /** The nodes that may keep copies of values, and those that are being drained. */
    static ReplicaNodes replicaNodes(ClusterView view) {
        return new ReplicaNodes(
                view.nodes().stream()
                        .map(ClusterView.Node::process)
                        .filter(node -> view.draining(node).isEmpty())
                        .toList(),
                view.draining().stream().map(Draining::node).toList());
    }
}
