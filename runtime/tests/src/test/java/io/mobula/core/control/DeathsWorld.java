package io.mobula.core.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.NodeUpdates.Delivery;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A leader, nodes, drivers and executors that meet each other and die, with the real decisions of each (CTL-22). Messages between the leader and the nodes are lost, late and doubled. Those between a
 * node and its processes are late.
 */
final class DeathsWorld {
    final List<Node> nodes = new ArrayList<>();
    final Map<ProcessId, Attached> attached = new TreeMap<>();
    final Map<ProcessId, Died> deaths = new TreeMap<>();
    ControlState state = ControlState.EMPTY;

    private final Random random;
    private final NodeUpdates.Limits limits;
    private final List<Runnable> underWay = new ArrayList<>();
    private NodeUpdates updates;
    private Settlement settlement = new Settlement(state);
    private long ids;

    final class Node {
        final Follower process;
        final FollowedJobs jobs = new FollowedJobs();
        final NodeConfirmations confirmations = new NodeConfirmations();

        Node(ProcessId self) {
            process = new Follower(self);
            confirmations.add(self);
        }

        boolean follow(ProcessId other) {
            PublishedState known = process.known;
            if (process.requests.add(other, known)) publish(jobs.follow(known, other));
            return known.follows(other);
        }

        void publish(PublishedState newer) {
            confirmations.learned(newer, false);
            checkCauses(process.hear(newer));
            confirmations.confirmed(process.self, process.handled);
            for (ProcessId other : List.copyOf(process.awaited)) follow(other);
        }

        void heartbeat() {
            Progress progress = process.known.progress();
            FollowReport report = jobs.report(process.known);
            Map<ProcessId, Long> confirmed = new TreeMap<>(confirmations.report());
            underWay.add(() -> {
                if (!state.members().containsKey(process.self)) return;
                confirmed.forEach(settlement::confirmed);
                send(updates.heartbeat(process.self, progress, report, confirmed.keySet()));
                settlement.ofMost().ifPresent(DeathsWorld.this::log);
            });
        }
    }

    /** A driver or an executor. */
    final class Attached {
        final Follower process;
        final ArrayDeque<StateUpdate> down = new ArrayDeque<>();
        final ArrayDeque<Runnable> up = new ArrayDeque<>();
        Node home;
        AttachedUpdates pusher;

        Attached(ProcessId self, Node home) {
            process = new Follower(self);
            attach(home, List.of());
            home.publish(home.jobs.expect(home.process.known, self));
        }

        private void attach(Node node, List<ProcessId> followed) {
            home = node;
            Progress has = process.known.progress();
            var known = new Progress(has.view(), has.deaths(), has.settled());
            pusher = AttachedUpdates.of(known, followed, limits.size());
            node.confirmations.confirmed(process.self, process.handled);
        }

        /** The earlier home goes on repeating the last confirmation, as a node does that has not noticed the loss. */
        void moveTo(Node node) {
            down.clear();
            up.clear();
            var followed = new ArrayList<>(process.known.allFollowed());
            followed.add(process.self);
            attach(node, followed);
            node.follow(process.self);
            process.requests.all(process.known).forEach(this::ask);
        }

        void follow(ProcessId other) {
            if (process.requests.add(other, process.known)) ask(other);
        }

        private void ask(ProcessId other) {
            up.add(() -> {
                pusher.ask(other);
                home.follow(other);
            });
        }

        void push() {
            StateUpdate update = pusher.next(home.process.known, home::follow);
            if (!update.isEmpty()) down.add(update);
        }

        void receive() {
            if (down.isEmpty()) return;
            checkCauses(process.hear(process.known.learn(down.remove())));
            long handled = process.handled;
            up.add(() -> home.confirmations.confirmed(process.self, handled));
            process.awaited.forEach(this::follow);
        }

        void answer() {
            if (!up.isEmpty()) up.remove().run();
        }
    }

    /** @param commonJobs see {@link NodeUpdates.Limits} */
    DeathsWorld(Random random, int commonJobs) {
        this.random = random;
        var size = random.nextBoolean() ? UpdateLimit.MESSAGE : new UpdateLimit(random.nextInt(500));
        limits = new NodeUpdates.Limits(size, random.nextBoolean() ? 1 : 1_000_000_000, commonJobs);
        updates = new NodeUpdates(state, limits, 0);
    }

    Node join(NodeRole role) {
        String name = "n" + ++ids;
        var capacity = new Demand(List.of(new Demand.Amount(ExecutorLabels.PER_JOB, Selector.PLENTY)));
        var description = new NodeDescription(name, "host", "host:" + ids, "", capacity, ids);
        var node = new Node(birth(new ControlEntry.NodeJoined(new UUID(0, ids), description, role, name)));
        nodes.add(node);
        for (Delivery part : updates.heartbeat(node.process.self, Progress.NONE, FollowReport.NOTHING, List.of()))
            node.publish(node.jobs.learn(node.process.known, part.update()));
        return node;
    }

    Attached startDriver(Node home) {
        var job = new Job("job", home.process.self, List.of());
        return add(new Attached(birth(new ControlEntry.JobStarted(new UUID(1, ++ids), job)), home));
    }

    Attached startExecutor(Node node, ProcessId job) {
        return add(new Attached(birth(ControlStateTest.executor(job, node.process.self, ++ids)), node));
    }

    private Attached add(Attached one) {
        attached.put(one.process.self, one);
        return one;
    }

    void end(ProcessId process) {
        String why = "the end of " + process;
        log(
                process.isExecutor()
                        ? new ControlEntry.ExecutorDown(process, Cause.CRASHED, why, List.of(), Optional.empty())
                        : new ControlEntry.DriverDown(process, Cause.SESSION_LOST, why));
    }

    void kill(Node node, Supplier<Node> nextHome) {
        nodes.remove(node);
        log(new ControlEntry.NodeDown(node.process.self, Cause.UNREACHABLE, "silent"));
        for (Attached one : attached.values()) if (one.home == node) one.moveTo(nextHome.get());
    }

    void electLeader() {
        updates = new NodeUpdates(state, limits, 0);
        settlement = new Settlement(state);
    }

    /** Lets a process get a message of another one, which may be dead. */
    void meet(Follower process, ProcessId other, Consumer<ProcessId> follow) {
        if (process.known.progress().isNew() || process.dead.contains(other) || other.equals(process.self)) return;
        if (process.known.follows(other)) {
            process.met.add(other);
        } else {
            process.awaited.add(other);
            follow.accept(other);
        }
    }

    private ProcessId birth(ControlEntry entry) {
        return log(entry).process().orElseThrow();
    }

    EntryAnswer log(ControlEntry entry) {
        ControlState.Applied applied = state.apply(entry);
        for (Died died : applied.state().published().deaths().after(state.lastDeath())) {
            deaths.put(died.process(), died);
            attached.remove(died.process());
        }
        state = applied.state();
        settlement.applied(state);
        send(updates.applied(state, 0));
        return applied.answer();
    }

    private void send(List<Delivery> deliveries) {
        for (Delivery one : deliveries)
            for (Node node : nodes)
                if (node.process.self.equals(one.node()))
                    underWay.add(() -> node.publish(node.jobs.learn(node.process.known, one.update())));
    }

    /** Lets the oldest messages between the leader and the nodes arrive, mostly. */
    void disturb() {
        while (underWay.size() > 8) {
            int which = random.nextInt(4) == 0 ? random.nextInt(underWay.size()) : 0;
            Runnable message = random.nextInt(8) == 0 ? underWay.get(which) : underWay.remove(which);
            if (random.nextInt(6) > 0) message.run();
        }
    }

    /** One round of heartbeats and of all messages, without a fault. */
    void round() {
        nodes.forEach(Node::heartbeat);
        while (!underWay.isEmpty()) underWay.removeFirst().run();
        for (Attached one : attached.values())
            for (one.push(); !one.down.isEmpty() || !one.up.isEmpty(); one.push()) {
                one.receive();
                one.answer();
            }
    }

    List<Follower> living() {
        return Stream.concat(
                        nodes.stream().map(node -> node.process),
                        attached.values().stream().map(one -> one.process))
                .toList();
    }

    /** A death that is not settled comes with its true number and cause. */
    private void checkCauses(List<Died> heard) {
        for (Died died : heard) {
            Died logged = deaths.get(died.process());
            if (logged.index() > state.published().deaths().settled()) assertEquals(logged, died);
        }
    }

    /** No process accepts messages of one whose death is settled. */
    void checkSettlement() {
        long settled = state.published().deaths().settled();
        for (Follower process : living())
            for (ProcessId other : process.met) {
                Died died = deaths.get(other);
                if (died != null && died.index() <= settled) fail(process.self + " has missed " + died);
            }
    }
}
