package io.mobula.sim.scale;

import io.mobula.core.control.AttachedUpdates;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.DirectoryLeader;
import io.mobula.core.control.EntryAnswer;
import io.mobula.core.control.FollowReport;
import io.mobula.core.control.Job;
import io.mobula.core.control.JobChange;
import io.mobula.core.control.LeaderDecisions;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.NodeUpdates;
import io.mobula.core.control.NodeUpdates.Delivery;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.control.SilenceLimits;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.AwaitedHosts;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.object.References;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The leader, its nodes, and their drivers and executors. Time passes in steps, and messages arrive within their step.
 *
 * <p>Drivers and executors have no state of the control log: their node makes their updates, and they confirm at once. Executors and actors start in no time.
 */
final class LargeCluster {
    static final long STEP_NANOS = 10_000_000;
    static final int STEPS_PER_SECOND = 100;

    /** The defaults of {@code control.node-timeout} and {@code driver.grace}. */
    private static final SilenceLimits LIMITS = new SilenceLimits(3_000_000_000L, 8_000_000_000L);

    static final int STEPS_PER_HEARTBEAT = (int) (LIMITS.heartbeatNanos() / STEP_NANOS);

    private final MessageSizes sizes;
    private final LeaderDecisions decisions = new LeaderDecisions("node-1", LIMITS, ControlState.EMPTY, 0);
    private final NodeUpdates updates;
    private final DirectoryLeader directory = new DirectoryLeader(Long.MAX_VALUE);
    private final Map<ProcessId, LargeNode> nodes = new LinkedHashMap<>();
    private final Map<ProcessId, ProcessId> homes = new HashMap<>();
    private final ArrayDeque<Runnable> underWay = new ArrayDeque<>();
    private final TaskTraffic tasks;

    /** A state with each view that nodes have reached in this step. */
    private final Map<Long, PublishedState> reached = new HashMap<>();

    /** The node that no driver uses also has a core that handles its events. */
    private final TaskProcess bystander;

    private ControlState state = ControlState.EMPTY;
    private CostMeter meter = CostMeter.off();
    private long steps;
    private long requests;

    LargeCluster(NodeUpdates.Limits limits, MessageSizes sizes) {
        this.updates = new NodeUpdates(ControlState.EMPTY, limits, 0);
        this.sizes = sizes;
        this.tasks = new TaskTraffic(this, sizes);
        this.bystander = new TaskProcess(CostMeter.BYSTANDER, Demand.NONE, tasks, sizes);
    }

    void measureWith(CostMeter next) {
        meter = next;
    }

    CostMeter meter() {
        return meter;
    }

    ControlState state() {
        return state;
    }

    TaskTraffic tasks() {
        return tasks;
    }

    /** What the unused node keeps. */
    PublishedState stateOfBystander() {
        return nodes.get(CostMeter.BYSTANDER).known;
    }

    ClusterView viewOf(ProcessId driver) {
        return nodes.get(homes.get(driver)).view();
    }

    ProcessId join(NodeDescription description, NodeRole role) {
        var entry = new ControlEntry.NodeJoined(request(), description, role, description.name());
        ProcessId id = log(entry).process().orElseThrow();
        meter.withLeader(id, 2, sizes.entry(entry));
        var node = new LargeNode(id);
        nodes.put(id, node);
        node.confirmations.add(id);
        earlyHeartbeat(node);
        return id;
    }

    ProcessId startDriver(Job job) {
        ProcessId driver = request(job.home(), new ControlEntry.JobStarted(request(), job))
                .process()
                .orElseThrow();
        homes.put(driver, job.home());
        attach(nodes.get(job.home()), driver, Progress.NONE);
        return driver;
    }

    /** Starts the job's executor on this node, unless it has one or has ended. */
    void needExecutor(ProcessId id, ProcessId job) {
        LargeNode node = nodes.get(id);
        if (node.executors.containsKey(job) || !homes.containsKey(job)) return;
        follow(node, job);
        var entry = new ControlEntry.ExecutorJoined(
                request(), job, state.members().get(id).node());
        ProcessId executor = request(id, entry).process().orElseThrow();
        node.executors.put(job, executor);
        attach(node, executor, Progress.NONE);
        if (meter.isOn()) meter.withAttached(2, sizes.followRequest(job) + sizes.updateOfDriver(answer(node, job)));
    }

    private void follow(LargeNode node, ProcessId job) {
        node.known = node.followed.follow(node.known, job);
        if (node.followed.isDue()) earlyHeartbeat(node);
    }

    /** The update that tells a new executor that it follows its driver. */
    private static StateUpdate answer(LargeNode node, ProcessId job) {
        var updates = AttachedUpdates.of(node.progress(), List.of(), UpdateLimit.MESSAGE);
        updates.ask(job);
        return updates.next(node.known, _ -> true);
    }

    /** Gives a driver a new home. It had heard as much of nodes and deaths as that one. */
    void move(ProcessId driver, ProcessId home) {
        homes.put(driver, home);
        follow(nodes.get(home), driver);
        attach(nodes.get(home), driver, nodes.get(home).progress());
    }

    private void attach(LargeNode node, ProcessId process, Progress known) {
        passOn(node, known, 1);
        node.attached.add(process);
        node.known = node.followed.expect(node.known, process);
        confirm(node, process, node.progress().deaths());
    }

    void endDriver(ProcessId driver) {
        leave(
                nodes.get(homes.remove(driver)),
                driver,
                new ControlEntry.DriverDown(driver, Cause.LEFT, "its program closed the session"));
    }

    void endExecutor(ProcessId id, ProcessId job) {
        ProcessId executor = nodes.get(id).executors.remove(job);
        if (executor == null) return;
        leave(
                nodes.get(id),
                executor,
                new ControlEntry.ExecutorDown(
                        executor, Cause.LEFT, "its work here is done", List.of(), Optional.empty()));
    }

    private void leave(LargeNode node, ProcessId process, ControlEntry end) {
        node.attached.remove(process);
        confirm(node, process, References.ALL_DEATHS);
        request(node.self, end);
    }

    private void confirm(LargeNode node, ProcessId process, long index) {
        meter.withAttached(1, sizes.confirmation(index));
        node.confirmations.confirmed(process, index);
        if (node.confirmations.isDue()) earlyHeartbeat(node);
    }

    /** Logs the death of a node, and returns its drivers, which need another home. */
    List<ProcessId> kill(ProcessId id) {
        LargeNode node = nodes.remove(id);
        log(new ControlEntry.NodeDown(id, Cause.UNREACHABLE, "no heartbeat for 3000 ms"));
        deliver();
        return node.attached.stream().filter(process -> !process.isNode()).toList();
    }

    /** Sends a request of a driver or an executor to the directory. */
    void ask(ProcessId from, DirectoryRequest request) {
        List<DirectoryEntry> decided = meter.inLeader(() -> directory.steps(state, List.of(request), nowNanos()));
        request(homes.getOrDefault(from, from.node()), new ControlEntry.Directed(decided));
    }

    /** A request and its answer count as two messages, together of the size of the entry. */
    private EntryAnswer request(ProcessId from, ControlEntry entry) {
        if (meter.isOn()) meter.withLeader(from, 2, sizes.entry(entry));
        return log(entry);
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

    /** Lets one step of time pass, with the timers, the heartbeats and the tick that are due in it. */
    void step() {
        deliver();
        steps++;
        reached.clear();
        tasks.step();
        for (LargeNode node : nodes.values())
            if ((steps + node.self.number()) % STEPS_PER_HEARTBEAT == 0) heartbeat(node);
        if (nowNanos() % LIMITS.tickNanos() == 0)
            routine(() -> decisions.tick(nowNanos())).forEach(this::log);
        deliver();
    }

    /** Whether every task has ended, every node has all that it should be told, and every death is settled. */
    boolean isAtRest() {
        return tasks.isAtRest()
                && state.published().deaths().settled() == state.lastDeath()
                && nodes.values().stream()
                        .allMatch(node -> updates.isUpToDate(node.self, node.progress(), node.report()));
    }

    private void heartbeat(LargeNode node) {
        Map<ProcessId, Long> report = node.confirmations.report();
        FollowReport jobs = node.report();
        Progress progress = node.progress();
        Optional<ControlEntry.SettledUpTo> settled = routine(() -> count(node, report));
        Supplier<List<Delivery>> answer = () -> updates.heartbeat(node.self, progress, jobs, report.keySet());
        boolean news = meter.isOn() && !meter.includesRoutine() && !updates.isUpToDate(node.self, progress, jobs);
        List<Delivery> answers = news ? meter.inLeader(answer) : routine(answer);
        if (meter.includesRoutine()) meter.withLeader(node.self, 1, sizes.heartbeat(node.self, progress, jobs, report));
        else if (!news)
            answers = answers.stream().filter(one -> !one.update().isEmpty()).toList();
        else meter.withLeader(node.self, -1, -sizes.updateOfNode(StateUpdate.NOTHING)); // an answer is sent anyway
        send(answers);
        settled.ifPresent(this::log);
    }

    private void earlyHeartbeat(LargeNode node) {
        Map<ProcessId, Long> report = node.confirmations.report();
        FollowReport jobs = node.report();
        Progress progress = node.progress();
        if (meter.isOn()) meter.withLeader(node.self, 1, sizes.heartbeat(node.self, progress, jobs, report));
        Optional<ControlEntry.SettledUpTo> settled = meter.inLeader(() -> count(node, report));
        send(meter.inLeader(() -> updates.heartbeat(node.self, progress, jobs, report.keySet())));
        settled.ifPresent(this::log);
    }

    private Optional<ControlEntry.SettledUpTo> count(LargeNode node, Map<ProcessId, Long> report) {
        decisions.heartbeat(node.self, report, nowNanos());
        return decisions.settle();
    }

    private <T> T routine(Supplier<T> work) {
        return meter.includesRoutine() ? meter.inLeader(work) : work.get();
    }

    private void send(List<Delivery> deliveries) {
        for (Delivery one : deliveries) later(() -> receive(one));
    }

    /** Runs the arrival of a message after those that were sent before. */
    void later(Runnable arrival) {
        underWay.add(arrival);
    }

    /** Lets all messages arrive, and those that they cause. */
    void deliver() {
        while (!underWay.isEmpty()) underWay.remove().run();
    }

    private void receive(Delivery delivery) {
        LargeNode node = nodes.get(delivery.node());
        if (node == null) return;
        StateUpdate update = delivery.update();
        if (meter.isOn()) meter.withLeader(node.self, 1, sizes.updateOfNode(update));
        if (update.isEmpty()) return;
        PublishedState older = node.known;
        if (node.self.equals(CostMeter.BYSTANDER)) meter.inBystander(() -> tellBystander(node, update));
        else node.learn(update, reached);
        passOn(node, older.progress(), node.attached.size());
        if (node.progress().jobs().executors() > older.progress().jobs().executors())
            for (ProcessId process : node.attached) tasks.viewed(process, node::view);
        for (JobChange change : update.jobs()) startWhatIsPlaced(node, change.directory());
        for (ControlEvent.Died died : Stream.concat(update.deaths().stream(), update.selection().late().stream())
                .toList())
            if (node.executors.containsKey(died.process())) later(() -> endExecutor(node.self, died.process()));
        node.confirmations.learned(node.known, delivery.prompt());
        if (node.progress().deaths() > older.progress().deaths()) confirmAll(node);
    }

    private void tellBystander(LargeNode node, StateUpdate update) {
        PublishedState older = node.known;
        node.known = node.followed.learn(older, update);
        for (ControlEvent event : node.known.eventsAfter(older))
            bystander.execute(() -> bystander.heard(
                    event instanceof ControlEvent.Viewed(var view)
                            ? new ControlEvent.Viewed(view.of(CostMeter.BYSTANDER))
                            : event));
    }

    private void startWhatIsPlaced(LargeNode node, DirectoryChange change) {
        for (ProcessId job : AwaitedHosts.jobsWaitingFor(node.self, change)) later(() -> needExecutor(node.self, job));
        for (ActorRecord actor : change.actors())
            if (actor.state() instanceof ActorRecord.Placed(ProcessId at)
                    && at.node().equals(node.self))
                later(() -> ask(at, new DirectoryRequest.ActorStarted(actor.id(), actor.epoch())));
    }

    private void confirmAll(LargeNode node) {
        long last = node.progress().deaths();
        node.confirmations.confirmed(node.self, last);
        for (ProcessId process : node.attached) node.confirmations.confirmed(process, last);
        meter.withAttached(node.attached.size(), (long) node.attached.size() * sizes.confirmation(last));
        if (node.confirmations.isDue()) earlyHeartbeat(node);
    }

    /** Counts the updates that bring this many drivers and executors from this progress to the state of their node. */
    private void passOn(LargeNode node, Progress from, long receivers) {
        if (!meter.isOn() || receivers == 0) return;
        PublishedState source = node.known;
        for (Progress told = from; source.progress().isAheadOf(told); ) {
            StateUpdate next = source.since(told, UpdateLimit.MESSAGE);
            meter.withAttached(receivers, receivers * sizes.updateOfDriver(next));
            told = told.after(next);
        }
    }

    long nowNanos() {
        return steps * STEP_NANOS;
    }

    private UUID request() {
        return new UUID(1, ++requests);
    }
}
