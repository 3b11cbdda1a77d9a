package io.mobula.sim;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.Draining;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ClusterInfo;
import io.mobula.core.directory.Directory;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.host.HostEvent;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.Share;
import io.mobula.core.object.ReplicaNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** Simulates the control log: one sequence of events, which each process receives in order with its own delays. */
final class SimControl {
    private static final long NODE_TIMEOUT = 300_000_000;
    private static final long TICK = 100_000_000;
    private static final long QUIET_TICK = 5_000_000_000L;

    private final SimWorld world;
    private final SplittableRandom random;
    private final List<ControlEvent> log = new ArrayList<>();
    private final TreeMap<Integer, Integer> incarnations = new TreeMap<>();
    private final TreeMap<ProcessId, ClusterView.Node> members = new TreeMap<>();
    /** The delivery time of the last event scheduled for each process. */
    private final TreeMap<ProcessId, Long> heard = new TreeMap<>();

    private final TreeSet<ProcessId> dead = new TreeSet<>();
    private final TreeSet<ProcessId> draining = new TreeSet<>();
    private final TreeMap<ProcessId, Long> confirmed = new TreeMap<>();
    private final SimDirectory directory;

    private long version;
    private long settled;
    private long deaths;
    private boolean healed;

    SimControl(SimWorld world, SplittableRandom random) {
        this.world = world;
        this.random = random;
        this.directory = new SimDirectory(new LoggedCluster(), this::append);
    }

    /** The nodes and living processes according to the log. */
    private final class LoggedCluster implements ClusterInfo {
        @Override
        public List<Site> nodes() {
            return members.keySet().stream().map(LoggedCluster::site).toList();
        }

        @Override
        public Optional<Site> node(ProcessId id) {
            return members.containsKey(id) ? Optional.of(site(id)) : Optional.empty();
        }

        @Override
        public JobShare jobShare(ProcessId job) {
            return SimResources.share(job).map(Share::jobShare).orElse(JobShare.USUAL);
        }

        @Override
        public boolean takesNew(ProcessId node) {
            return !draining.contains(node);
        }

        @Override
        public boolean lives(ProcessId process) {
            return world.processes().containsKey(process) && !dead.contains(process);
        }

        private static Site site(ProcessId id) {
            return new Site(id, "node-" + id.number(), SimResources.capacity(id));
        }
    }

    /** Applies a request to the directory, and returns its reply. */
    DirectoryReply ask(DirectoryRequest request) {
        return directory.ask(request, world.timeline().now());
    }

    Directory directory() {
        return directory.directory();
    }

    /** Lets the directory make its periodic decisions, and schedules the next tick. */
    void tick() {
        directory.look(world.timeline().now());
        world.timeline().after(healed ? QUIET_TICK : TICK, "the leader ticks", this::tick);
    }

    boolean isDead(ProcessId id) {
        return dead.contains(id);
    }

    /** Records that a process has confirmed a death. Deaths are settled once all living processes have (REF-8). */
    void confirmed(ProcessId process, long index) {
        confirmed.merge(process, index, Math::max);
        world.timeline().after(random.nextLong(100_000, 5_000_000), "confirmations are counted", this::settle);
    }

    private void settle() {
        if (deaths == settled) return;
        for (ProcessId id : world.processes().keySet()) {
            if (!dead.contains(id) && confirmed.getOrDefault(id, 0L) < deaths) return;
        }
        settled = deaths;
        append(new ControlEvent.Settled(deaths));
    }

    boolean isSettled() {
        return settled == deaths;
    }

    int deaths() {
        return (int) deaths;
    }

    /** Starts the next incarnation of a node, and declares the previous one dead if it is still a member. */
    void join(int number) {
        boolean up = world.processes().values().stream()
                .anyMatch(process -> process.isAlive()
                        && process.self().isNode()
                        && process.self().number() == number);
        if (up) return; // the supervisor starts one at a time
        int incarnation = incarnations.merge(number, 1, Integer::sum);
        ProcessId before = ProcessId.node(number, incarnation - 1);
        if (members.containsKey(before)) died(before, Cause.RESTARTED);
        ProcessId id = ProcessId.node(number, incarnation);
        members.put(id, SimWorld.node(id));
        world.add(id);
        viewed();
        directory.look(world.timeline().now());
    }

    /** Sends a new process all deaths and settlements in order, then the current directory and view. */
    void sendHistory(SimProcess process) {
        ControlEvent view = null;
        for (ControlEvent event : log) {
            switch (event) {
                case ControlEvent.Died _, ControlEvent.Settled _ -> tell(process, event);
                case ControlEvent.Viewed _ -> view = event;
                case ControlEvent.Directed _, ControlEvent.EarlierDeaths _ -> {}
            }
        }
        directory()
                .view()
                .since(0, Long.MAX_VALUE)
                .ifPresent(change -> tell(process, new ControlEvent.Directed(change)));
        if (view != null) tell(process, view);
    }

    /** The actor's node, unless it is draining or the last usable node. */
    Optional<SimProcess> expendableHostOf(ActorId actor) {
        Optional<ActorRecord> record = directory().view().actor(actor);
        if (record.isEmpty() || !(record.get().state() instanceof ActorRecord.Alive(ProcessId at)))
            return Optional.empty();
        List<SimProcess> nodes = world.processes().values().stream()
                .filter(process -> process.isAlive() && process.self().isNode() && !draining.contains(process.self()))
                .toList();
        return nodes.size() < 2
                ? Optional.empty()
                : nodes.stream().filter(node -> node.self().equals(at)).findFirst();
    }

    void crashed(SimProcess process) {
        process.kill();
        world.network().died(process.self());
        int number = process.self().number();
        if (!process.self().isNode()) {
            world.timeline()
                    .after(
                            NODE_TIMEOUT,
                            "control declares " + process.self(),
                            () -> died(process.self(), Cause.SESSION_LOST));
            return;
        }
        if (random.nextBoolean()) declareLater(process.self());
        world.timeline()
                .after(random.nextLong(100_000_000, 900_000_000), "node " + number + " restarts", () -> join(number));
    }

    /** Drains a node. It restarts once it is empty; if the time limit comes first, the drain is cancelled. */
    void drained(SimProcess node, long limitNanos) {
        if (!members.containsKey(node.self()) || !draining.add(node.self())) return;
        viewed();
        node.later(0, "is drained", () -> node.core().host().accept(new HostEvent.DrainStarted()));
        leaveOrStay(node, world.timeline().now() + limitNanos);
    }

    private void leaveOrStay(SimProcess node, long endNanos) {
        world.timeline().after(random.nextLong(1_000_000, 50_000_000), node.self() + " is drained", () -> {
            if (!node.isAlive() || !draining.contains(node.self())) return;
            if (node.isEmpty()) {
                node.kill();
                world.network().died(node.self());
                join(node.self().number());
            } else if (world.timeline().now() < endNanos) {
                leaveOrStay(node, endNanos);
            } else {
                draining.remove(node.self());
                node.execute(() -> node.core().host().accept(new HostEvent.DrainEnded()));
                viewed();
                directory.look(world.timeline().now());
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
        world.timeline().after(NODE_TIMEOUT, "control declares " + id, () -> {
            if (!members.containsKey(id)) return;
            died(id, Cause.UNREACHABLE);
            viewed();
        });
    }

    /** Restarts a process that kept running until it learned that it was declared dead. */
    private void ended(SimProcess zombie) {
        if (!zombie.isAlive()) return;
        zombie.kill();
        world.network().died(zombie.self());
        join(zombie.self().number());
    }

    private void died(ProcessId id, Cause cause) {
        members.remove(id);
        draining.remove(id);
        dead.add(id);
        append(new ControlEvent.Died(++deaths, id, cause, "simulated"));
        directory.died(id, world.timeline().now());
    }

    private void viewed() {
        var leaving = draining.stream()
                .map(node -> new Draining(node, Draining.Aim.LEAVE, 0))
                .toList();
        append(new ControlEvent.Viewed(new ClusterView(++version, List.copyOf(members.values()), leaving)));
    }

    private void append(ControlEvent event) {
        log.add(event);
        for (SimProcess process : List.copyOf(world.processes().values())) if (process.isAlive()) tell(process, event);
    }

    private void tell(SimProcess process, ControlEvent event) {
        boolean own = event instanceof ControlEvent.Died died && died.process().equals(process.self());
        long delay = healed || random.nextInt(6) > 0
                ? random.nextLong(10_000, 2_000_000)
                : random.nextLong(10_000_000, 700_000_000);
        long at = Math.max(
                heard.getOrDefault(process.self(), 0L) + 1, world.timeline().now() + delay);
        heard.put(process.self(), at);
        world.timeline().at(at, process.self() + " hears " + event, () -> {
            if (own) ended(process);
            else SimWorld.tell(process, event);
        });
    }

    void heal() {
        healed = true;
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
