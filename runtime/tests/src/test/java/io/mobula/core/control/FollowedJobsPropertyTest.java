package io.mobula.core.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.NodeUpdates.Delivery;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.Sample;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;
import io.mobula.core.message.WaitReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random jobs on four nodes, with lost, late and doubled updates, changing leaders, and a driver that changes its home (CTL-20). */
class FollowedJobsPropertyTest {
    private static final int STEPS = 400;

    private final List<Node> nodes = new ArrayList<>();
    private final List<Runnable> underWay = new ArrayList<>();
    private final DirectoryLeader directory = new DirectoryLeader(Long.MAX_VALUE);
    private Random random;
    private NodeUpdates.Limits limits;
    private NodeUpdates updates;
    private ControlState state = ControlState.EMPTY;
    private long ids;

    /** The driver, which owns nothing. */
    private PublishedState driver = PublishedState.NOTHING;

    private final Set<ProcessId> driverAsked = new TreeSet<>();
    private final Map<ActorId, ActorRecord> driverHeard = new HashMap<>();
    private AttachedUpdates toDriver;
    private Node home;

    private static final class Node {
        final ProcessId self;
        final FollowedJobs jobs = new FollowedJobs();
        PublishedState known = PublishedState.NOTHING;

        Node(ProcessId self) {
            this.self = self;
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("tests.seeds", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void processesKnowTheJobsThatTheyHaveToDoWithAndNoOthers(long seed) {
        random = new Random(seed);
        limits =
                new NodeUpdates.Limits(new UpdateLimit(random.nextInt(2_000)), random.nextBoolean() ? 1 : 1_000_000, 0);
        updates = new NodeUpdates(state, limits, 0);
        for (int i = 1; i <= 4; i++) {
            var capacity = new ArrayList<>(List.of(new Demand.Amount(ExecutorLabels.PER_JOB, Selector.PLENTY)));
            if (i < 4) capacity.addFirst(new Demand.Amount("cpu", 1_000 * Demand.UNIT));
            var node = new NodeDescription("n" + i, "host", "host:" + i, "", new Demand(capacity), i);
            log(new ControlEntry.NodeJoined(new UUID(0, i), node, NodeRole.WORKER, "n" + i));
            nodes.add(new Node(ProcessId.node(i, 1)));
        }
        home = usedNode();
        toDriver = AttachedUpdates.of(Progress.NONE, List.of(), limits.size());
        for (int i = 0; i < STEPS; i++) {
            change();
            if (random.nextInt(3) == 0) heartbeat(any(nodes));
            while (underWay.size() > 8) disturb();
            if (random.nextBoolean()) tellDriver();
        }
        for (int round = 0; round < 3; round++) {
            nodes.forEach(this::heartbeat);
            while (!underWay.isEmpty()) underWay.removeFirst().run();
        }
        for (boolean more = true; more; ) more = tellDriver();

        state.validate();
        nodes.forEach(this::check);
        assertEquals(JobRecords.EMPTY, nodes.getLast().known.jobs(), "no job uses this node");
        assertNothingIsOutdated(driver);
        for (ProcessId job : driverAsked) assertKnows(driver, job);
        assertEquals(driver.directory().actors(), driverHeard, "its listener has heard all");
    }

    private void change() {
        List<ProcessId> jobs = List.copyOf(state.jobs().keySet());
        List<ActorRecord> actors = List.copyOf(state.directory().view().actors().values());
        switch (jobs.isEmpty() ? 0 : random.nextInt(12)) {
            case 0, 1 ->
                log(new ControlEntry.JobStarted(new UUID(1, ++ids), new Job("job", usedNode().self, List.of())));
            case 2 -> {
                // Without any driver, the cluster would count as small.
                if (jobs.size() > 1) log(new ControlEntry.DriverDown(any(jobs), Cause.LEFT, ""));
            }
            case 3, 4 -> log(ControlStateTest.executor(any(jobs), usedNode().self, ++ids));
            case 5 -> {
                if (!state.executors().isEmpty())
                    log(new ControlEntry.ExecutorDown(
                            any(state.executors()).process(), Cause.CRASHED, "", List.of(), Optional.empty()));
            }
            case 6, 7 -> {
                ProcessId job = any(jobs);
                Sample.Spec spec = Sample.Spec.of(++ids).of(job).by(job).taking(Sample.cpus(1));
                if (random.nextInt(3) == 0) spec = spec.named("a" + ids).asDetached();
                ask(new DirectoryRequest.CreateActor(spec.spec(), Sample.FACTORY));
            }
            case 8 -> {
                if (!actors.isEmpty())
                    ask(new DirectoryRequest.EndActor(any(actors).id(), ActorEnd.KILLED, ""));
            }
            case 9 -> {
                if (random.nextBoolean() && !actors.isEmpty())
                    follow(any(actors).spec().job());
                else if (!state.executors().isEmpty())
                    follow(any(state.executors()).process());
            }
            case 10 -> moveDriver();
            default -> {
                if (random.nextInt(4) == 0) updates = new NodeUpdates(state, limits, 0);
            }
        }
    }

    private void follow(ProcessId process) {
        if (!driver.jobs().knows(process) && driverAsked.add(process)) homeFollows(process);
    }

    private boolean homeFollows(ProcessId process) {
        home.known = home.jobs.follow(home.known, process);
        return home.known.follows(process);
    }

    private void moveDriver() {
        home = usedNode();
        Progress known = driver.progress();
        var told = new Progress(known.view(), known.deaths(), known.settled());
        toDriver = AttachedUpdates.of(told, driver.allFollowed(), limits.size());
        driver.allFollowed().forEach(this::homeFollows);
        driver.jobs().unfinished(driver.deaths()).forEach(this::homeFollows);
        driverAsked.forEach(this::homeFollows);
    }

    private boolean tellDriver() {
        StateUpdate update = toDriver.next(home.known, this::homeFollows);
        PublishedState older = driver;
        driver = older.learn(update);
        for (ControlEvent event : driver.eventsAfter(older))
            if (event instanceof ControlEvent.Directed(var change))
                change.actors().forEach(actor -> driverHeard.put(actor.id(), actor));
        return !update.isEmpty();
    }

    private void ask(DirectoryRequest request) {
        log(new ControlEntry.Directed(directory.steps(state, List.of(request), 0)));
    }

    private void log(ControlEntry entry) {
        state = state.apply(entry).state();
        send(updates.applied(state, 0));
        List<DirectoryEntry> decided = directory.steps(state, List.of(), 0);
        if (!decided.isEmpty()) log(new ControlEntry.Directed(decided));
    }

    private void heartbeat(Node node) {
        Progress progress = node.known.progress();
        FollowReport jobs = node.jobs.report(node.known);
        List<ProcessId> drivers = state.jobs().keySet().stream()
                .filter(job -> state.jobs().get(job).home().equals(node.self))
                .toList();
        underWay.add(() -> send(updates.heartbeat(node.self, progress, jobs, drivers)));
    }

    private void send(List<Delivery> deliveries) {
        for (Delivery one : deliveries) {
            Node node = nodes.get(one.node().number() - 1);
            underWay.add(() -> node.known = node.jobs.learn(node.known, one.update()));
        }
    }

    private void disturb() {
        int which = random.nextInt(4) == 0 ? random.nextInt(underWay.size()) : 0;
        Runnable message = random.nextInt(8) == 0 ? underWay.get(which) : underWay.remove(which);
        if (random.nextInt(5) > 0) message.run();
    }

    private void check(Node node) {
        assertNothingIsOutdated(node.known);
        state.jobs().forEach((job, logged) -> {
            if (logged.home().equals(node.self)) assertKnows(node.known, job);
        });
        for (ClusterView.Executor executor : state.executors())
            if (executor.process().node().equals(node.self)) assertKnows(node.known, executor.job());
        for (ActorRecord actor : state.directory().view().actors().values())
            if (actor.state() instanceof ActorRecord.Waiting(WaitReason reason)
                    && reason.nodes().contains(node.self))
                assertKnows(node.known, actor.spec().job());
        for (ProcessId job : node.jobs.report(node.known).jobs().keySet())
            assertTrue(
                    state.job(job).isPresent()
                            || state.published().jobs().executors().byJob().containsKey(job),
                    job + " is over");
    }

    private void assertNothingIsOutdated(PublishedState known) {
        assertTrue(state.executors().containsAll(known.view().executors()));
        for (ActorRecord actor : known.directory().actors().values())
            assertEquals(state.directory().view().actors().get(actor.id()), actor);
    }

    /** @param process a driver, or an executor for its job */
    private void assertKnows(PublishedState known, ProcessId process) {
        ProcessId job = state.executor(process).map(ClusterView.Executor::job).orElse(process);
        assertTrue(
                known.view()
                        .executors()
                        .containsAll(state.published().jobs().executors().of(job)),
                "the executors of " + job);
        for (ActorRecord actor : state.directory().view().actors().values())
            if (actor.spec().job().equals(job))
                assertEquals(Optional.of(actor), known.directory().actor(actor.id()));
    }

    private Node usedNode() {
        return nodes.get(random.nextInt(3));
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    @Test
    void aProcessCannotMakeTheHeartbeatsOfItsNodeLarge() {
        var jobs = new FollowedJobs();
        PublishedState known = PublishedState.NOTHING;
        for (int i = 1; i <= 2 * FollowedJobs.MOST_WANTED; i++) known = jobs.follow(known, ProcessId.driver(i));
        assertEquals(FollowedJobs.MOST_WANTED, jobs.report(known).jobs().size());
    }
}
