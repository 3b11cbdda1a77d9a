package io.mobula.sim.scale;

import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.DirectoryLeader;
import io.mobula.core.control.EntryAnswer;
import io.mobula.core.control.LeaderDecisions;
import io.mobula.core.control.NodeConfirmations;
import io.mobula.core.control.NodeUpdates;
import io.mobula.core.control.NodeUpdates.Delivery;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.control.SilenceLimits;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ProcessId;
import io.mobula.core.object.References;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The leader, its nodes, and their drivers and executors. Time passes in steps, and messages arrive within their step.
 *
 * <p>Nodes that know the same share one state, so that a thousand of them fit into one heap and one thread. Drivers and executors have no state: their node makes their updates, and they confirm at
 * once.
 */
final class LargeCluster {
    static final long STEP_NANOS = 10_000_000;
    static final int STEPS_PER_SECOND = 100;

    /** The defaults of {@code control.node-timeout} and {@code driver.grace}. */
    private static final SilenceLimits LIMITS = new SilenceLimits(3_000_000_000L, 8_000_000_000L);

    static final int STEPS_PER_HEARTBEAT = (int) (LIMITS.heartbeatNanos() / STEP_NANOS);

    private final MessageSizes sizes;
    private final LeaderDecisions decisions = new LeaderDecisions("node-1", LIMITS, ControlState.EMPTY, 0);
    private final NodeUpdates updates = new NodeUpdates(ControlState.EMPTY, NodeUpdates.Limits.DEFAULT, 0);
    private final DirectoryLeader directory = new DirectoryLeader(Long.MAX_VALUE);
    private final Map<ProcessId, Node> nodes = new LinkedHashMap<>();
    private final ArrayDeque<Runnable> underWay = new ArrayDeque<>();

    /** The effects of the updates of this step. The leader sends one object to all nodes with the same progress. */
    private final IdentityHashMap<StateUpdate, Map<Progress, Learned>> learned = new IdentityHashMap<>();

    /** The sizes of the updates that a new driver gets from a node with this progress, in this step. */
    private final Map<Progress, Sent> firstUpdates = new HashMap<>();

    private ControlState state = ControlState.EMPTY;
    private CostMeter meter;
    private long steps;

    private static final class Node {
        final ProcessId self;
        final NodeConfirmations confirmations = new NodeConfirmations();
        final Set<ProcessId> attached = new LinkedHashSet<>();
        PublishedState known = PublishedState.NOTHING;

        Node(ProcessId self) {
            this.self = self;
        }
    }

    private record Sent(long messages, long bytes) {}

    /** @param passedOn the updates that the node then sends to each of its drivers and executors */
    private record Learned(PublishedState state, int bytes, Sent passedOn) {}

    LargeCluster(MessageSizes sizes, CostMeter meter) {
        this.sizes = sizes;
        this.meter = meter;
    }

    void measureWith(CostMeter next) {
        meter = next;
    }

    ControlState state() {
        return state;
    }

    ProcessId join(ControlEntry.NodeJoined entry) {
        ProcessId id = log(entry).process().orElseThrow();
        meter.withLeader(id, 2, sizes.entry(entry));
        var node = new Node(id);
        nodes.put(id, node);
        node.confirmations.add(id);
        earlyHeartbeat(node);
        deliver();
        return id;
    }

    /** Logs the start of a driver or an executor of this node, and sends it the state. */
    ProcessId start(ProcessId home, ControlEntry entry) {
        ProcessId process = request(home, entry).process().orElseThrow();
        Node node = nodes.get(home);
        Sent first = firstUpdates.computeIfAbsent(node.known.progress(), _ -> passOn(node.known, Progress.NONE));
        meter.withAttached(first.messages(), first.bytes() / first.messages());
        attach(node, process);
        return process;
    }

    /** Gives a driver a new home. */
    void move(ProcessId driver, ProcessId home) {
        attach(nodes.get(home), driver);
    }

    private void attach(Node node, ProcessId process) {
        node.attached.add(process);
        confirm(node, process, node.known.deaths().last());
        deliver();
    }

    /** Lets a driver or an executor of this node leave in order, and logs its end. */
    void end(ProcessId home, ProcessId process, ControlEntry entry) {
        Node node = nodes.get(home);
        node.attached.remove(process);
        confirm(node, process, References.ALL_DEATHS);
        request(home, entry);
    }

    private void confirm(Node node, ProcessId process, long index) {
        meter.withAttached(1, sizes.confirmation(index));
        node.confirmations.confirmed(process, index);
        if (node.confirmations.isDue()) earlyHeartbeat(node);
    }

    /** Logs the death of a node, and returns its drivers, which need another home. */
    List<ProcessId> kill(ControlEntry.NodeDown entry) {
        Node node = nodes.remove(entry.node());
        log(entry);
        deliver();
        return node.attached.stream().filter(process -> !process.isNode()).toList();
    }

    void ask(ProcessId from, DirectoryRequest request) {
        List<DirectoryEntry> decided = meter.inLeader(() -> directory.steps(state, List.of(request), nowNanos()));
        request(from, new ControlEntry.Directed(decided));
    }

    /** A request and its answer count as two messages, together of the size of the entry. */
    private EntryAnswer request(ProcessId from, ControlEntry entry) {
        meter.withLeader(from, 2, sizes.entry(entry));
        EntryAnswer answer = log(entry);
        deliver();
        return answer;
    }

    private EntryAnswer log(ControlEntry entry) {
        ControlState.Applied applied = meter.inLeader(() -> state.apply(entry));
        state = applied.state();
        send(meter.inLeader(() -> {
            decisions.applied(state, nowNanos());
            return updates.applied(state, nowNanos());
        }));
        meter.inLeader(decisions::settle).ifPresent(this::log);
        List<DirectoryEntry> decided = meter.inLeader(() -> directory.steps(state, List.of(), nowNanos()));
        if (!decided.isEmpty()) log(new ControlEntry.Directed(decided));
        return applied.answer();
    }

    /** Lets one step of time pass, with the heartbeats and the tick that are due in it. */
    void step() {
        steps++;
        learned.clear();
        firstUpdates.clear();
        for (Node node : nodes.values()) if ((steps + node.self.number()) % STEPS_PER_HEARTBEAT == 0) heartbeat(node);
        if (nowNanos() % LIMITS.tickNanos() == 0)
            routine(() -> decisions.tick(nowNanos())).forEach(this::log);
        deliver();
    }

    /** Whether every node knows everything, and every death is settled. */
    boolean isAtRest() {
        Progress latest = state.published().progress();
        return latest.settled() == latest.deaths()
                && nodes.values().stream()
                        .allMatch(node -> node.known.progress().equals(latest));
    }

    private void heartbeat(Node node) {
        Map<ProcessId, Long> report = node.confirmations.report();
        Progress progress = node.known.progress();
        Optional<ControlEntry.SettledUpTo> settled = routine(() -> count(node, report));
        Supplier<List<Delivery>> answer = () -> updates.heartbeat(node.self, progress, report.keySet());
        boolean news = state.published().progress().isAheadOf(progress);
        List<Delivery> answers = news ? meter.inLeader(answer) : routine(answer);
        if (meter.includesRoutine()) meter.withLeader(node.self, 1, sizes.heartbeat(node.self, progress, report));
        else meter.withLeader(node.self, -1, -sizes.updateOfNode(StateUpdate.NOTHING)); // an answer is sent anyway
        send(answers);
        settled.ifPresent(this::log);
    }

    private void earlyHeartbeat(Node node) {
        Map<ProcessId, Long> report = node.confirmations.report();
        Progress progress = node.known.progress();
        meter.withLeader(node.self, 1, sizes.heartbeat(node.self, progress, report));
        Optional<ControlEntry.SettledUpTo> settled = meter.inLeader(() -> count(node, report));
        send(meter.inLeader(() -> updates.heartbeat(node.self, progress, report.keySet())));
        settled.ifPresent(this::log);
    }

    private Optional<ControlEntry.SettledUpTo> count(Node node, Map<ProcessId, Long> report) {
        decisions.heartbeat(node.self, report, nowNanos());
        return decisions.settle();
    }

    private <T> T routine(Supplier<T> work) {
        return meter.includesRoutine() ? meter.inLeader(work) : work.get();
    }

    private void send(List<Delivery> deliveries) {
        for (Delivery one : deliveries) underWay.add(() -> receive(one));
    }

    private void deliver() {
        while (!underWay.isEmpty()) underWay.remove().run();
    }

    private void receive(Delivery delivery) {
        Node node = nodes.get(delivery.node());
        if (node == null) return;
        PublishedState older = node.known;
        StateUpdate update = delivery.update();
        if (node.self.equals(CostMeter.BYSTANDER) && !update.isEmpty())
            meter.inBystander(() -> older.learn(update).eventsAfter(older));
        Learned effect = learned.computeIfAbsent(update, _ -> new HashMap<>()).computeIfAbsent(older.progress(), _ -> {
            PublishedState newer = older.learn(update);
            return new Learned(newer, sizes.updateOfNode(update), passOn(newer, older.progress()));
        });
        node.known = effect.state();
        meter.withLeader(node.self, 1, effect.bytes());
        Sent passedOn = effect.passedOn();
        if (passedOn.messages() > 0)
            meter.withAttached(node.attached.size() * passedOn.messages(), passedOn.bytes() / passedOn.messages());
        node.confirmations.learned(node.known, delivery.prompt());
        long last = node.known.deaths().last();
        if (last == older.deaths().last()) return;
        node.confirmations.confirmed(node.self, last);
        for (ProcessId process : node.attached) node.confirmations.confirmed(process, last);
        meter.withAttached(node.attached.size(), sizes.confirmation(last));
        if (node.confirmations.isDue()) earlyHeartbeat(node);
    }

    /** The updates that bring a driver or an executor from this progress to the state of its node. */
    private Sent passOn(PublishedState source, Progress from) {
        var sent = new Sent(0, 0);
        for (Progress told = from; source.progress().isAheadOf(told); ) {
            StateUpdate next = source.since(told, UpdateLimit.MESSAGE);
            sent = new Sent(sent.messages() + 1, sent.bytes() + sizes.updateOfDriver(next));
            told = told.after(next);
        }
        return sent;
    }

    private long nowNanos() {
        return steps * STEP_NANOS;
    }
}
