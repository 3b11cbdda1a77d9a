package io.mobula.core.waiting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.Draining;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.directory.Sample;
import io.mobula.core.directory.Sample.Spec;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.WaitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WaitExplainerTest {
    private static final ProcessId MINE = ProcessId.driver(1);
    private static final ProcessId SWEEP = ProcessId.driver(4);
    private static final ProcessId LEFT = ProcessId.node(1, 1);
    private static final ProcessId RIGHT = ProcessId.node(2, 1);
    private static final ActorRecord.State WAITING = new ActorRecord.Waiting(WaitReason.other("as the directory says"));

    private final List<ClusterView.Node> nodes = new ArrayList<>();
    private final List<ActorRecord> actors = new ArrayList<>();
    private final List<GroupRecord> groups = new ArrayList<>();
    private final List<RunningTasks> running = new ArrayList<>();
    private CapacityUse.Nodes growth = CapacityUse.Nodes.MAY_JOIN;
    private JobShare jobShare = JobShare.USUAL;
    private List<Draining> draining = List.of();

    private void node(ProcessId id, Demand capacity) {
        nodes.add(new ClusterView.Node(id, "n" + id.number(), "host", "host:1", "", capacity, false, 1));
    }

    private ActorRecord actor(Spec spec, ActorRecord.State state) {
        var record = new ActorRecord(spec.spec(), actors.size() + 1, 1, state);
        actors.add(record);
        return record;
    }

    private static QueuedTasks tasks(int queued, int accepted, Demand demand) {
        return new QueuedTasks(1, MINE, "fit", demand, Optional.empty(), queued, accepted, 0, Set.of(LEFT));
    }

    private List<String> explain(Waiters waiters) {
        var view = new ClusterView(1, nodes, draining);
        var jobs = Map.of(MINE, new JobNote("Mine", jobShare), SWEEP, new JobNote("Sweep", JobShare.USUAL));
        return new WaitExplainer(new CapacityUse(growth, view, actors, groups, running, jobs))
                .explain(waiters).stream().map(Wait::text).toList();
    }

    private static Waiters waiters(List<ActorRecord> actors) {
        return new Waiters(actors, List.of(), List.of());
    }

    @Test
    void actorsThatWaitForOthersOfTheirProgramAreToldTogetherWithThem() {
        growth = CapacityUse.Nodes.EMBEDDED;
        node(LEFT, Sample.cpus(2));
        Spec spec = Spec.of(1).taking(Sample.cpus(1));
        actor(spec, new ActorRecord.Alive(LEFT));
        actor(Spec.of(2).taking(Sample.cpus(1)), new ActorRecord.Alive(LEFT));
        var waiting = List.of(
                actor(Spec.of(3).taking(Sample.cpus(1)), WAITING),
                actor(Spec.of(4).taking(Sample.cpus(1)), WAITING),
                actor(Spec.of(5).taking(Sample.cpus(1)), WAITING));
        assertEquals(
                List.of("3 Counter actors wait for 1 cpu each: 2 Counter actors of the same program hold 2 of 2 cpu."
                        + " Stop actors that are no longer needed, or start them with fewer CPUs, such as cpus(0.5)"),
                explain(waiters(waiting)));
    }

    @Test
    void holdersAreNamedAsTheirUsersKnowThem() {
        node(LEFT, Sample.cpus(3));
        node(RIGHT, Sample.cpus(1));
        actor(Spec.of(1).named("replica digits#1").of(SWEEP).taking(Sample.cpus(1)), new ActorRecord.Alive(LEFT));
        actor(Spec.of(2).named("replica digits#2").of(SWEEP).taking(Sample.cpus(1)), new ActorRecord.Alive(RIGHT));
        groups.add(new GroupRecord(
                new GroupSpec(
                        Sample.group(1),
                        ProcessId.driver(9),
                        ProcessId.driver(9),
                        "train r1",
                        GroupSpec.Strategy.PACK,
                        List.of(Sample.cpus(1), Sample.cpus(1))),
                1,
                1,
                new GroupRecord.Ready(List.of(LEFT, LEFT))));
        var waiting = actor(Spec.of(3).named("hits").taking(Sample.cpus(1)), WAITING);
        assertEquals(
                List.of("Actor hits waits for 1 cpu: actors replica digits#1 and replica digits#2 of Sweep (driver-4)"
                        + " and placement group train r1 of driver-9 hold 4 of 4 cpu. Wait until they end, end them"
                        + " (`mobula jobs` and `mobula actors` list them), or add a node"),
                explain(waiters(List.of(waiting))));
    }

    @Test
    void onlyHoldersOfTheScarceResourceAreNamed() {
        var gpu = new Demand(List.of(new Demand.Amount("cpu", Demand.UNIT), new Demand.Amount("gpu", Demand.UNIT)));
        node(
                LEFT,
                new Demand(List.of(new Demand.Amount("cpu", 8 * Demand.UNIT), new Demand.Amount("gpu", Demand.UNIT))));
        node(RIGHT, Sample.cpus(8));
        actor(Spec.of(1).named("plain").taking(Sample.cpus(1)), new ActorRecord.Alive(LEFT));
        actor(Spec.of(2).named("painter").taking(gpu), new ActorRecord.Alive(LEFT));
        var waiting = new Waiters(List.of(), List.of(), List.of(tasks(1, 0, gpu)));
        assertEquals(
                List.of("Task fit waits for 1 cpu, 1 gpu: actor painter of the same program holds 1 of 1 gpu. Stop"
                        + " actors that are no longer needed, or start them with less gpu, or add a node"),
                explain(waiting));
    }

    @Test
    void aFractionThatFitsOnNoDeviceIsTold() {
        var part = new Demand(List.of(new Demand.Amount("gpu", Demand.UNIT * 6 / 10)));
        node(LEFT, new Demand(List.of(new Demand.Amount("gpu", 2 * Demand.UNIT))));
        actor(Spec.of(1).taking(part), new ActorRecord.Alive(LEFT));
        actor(Spec.of(2).taking(part), new ActorRecord.Alive(LEFT));
        assertEquals(
                List.of("Task fit waits for 0.6 gpu: 2 Counter actors of the same program hold 1.2 of 2 gpu. Stop"
                        + " actors that are no longer needed, or start them with less gpu, or add a node"),
                explain(new Waiters(List.of(), List.of(), List.of(tasks(1, 0, part)))));
    }

    @Test
    void tasksBehindTasksOfTheirOwnProgramAreNotReported() {
        node(LEFT, Sample.cpus(3));
        actor(Spec.of(1).taking(Sample.cpus(1)), new ActorRecord.Alive(LEFT));
        var waiting = new Waiters(List.of(), List.of(), List.of(tasks(997, 3, Sample.cpus(1))));
        running.add(new RunningTasks(LEFT, MINE, 2));
        assertEquals(List.of(), explain(waiting));

        running.clear();
        running.add(new RunningTasks(LEFT, SWEEP, 2));
        assertEquals(
                List.of("1,000 tasks (such as fit) wait for 1 cpu each: 2 running tasks of Sweep (driver-4) hold the"
                        + " resources. Programs take turns, so yours is next when one of these has ended"),
                explain(waiting));
    }

    @Test
    void aTaskThatNeverFitsBesideAnActorIsToldAlthoughSmallerOnesRun() {
        node(LEFT, Sample.cpus(2));
        actor(Spec.of(1).taking(Sample.cpus(1)), new ActorRecord.Alive(LEFT));
        running.add(new RunningTasks(LEFT, MINE, 1));
        assertEquals(
                List.of("Task fit waits for 2 cpu: 1 Counter actor of the same program holds 1 of 2 cpu. Stop actors"
                        + " that are no longer needed, or start them with fewer CPUs, such as cpus(0.5), or add a"
                        + " node"),
                explain(new Waiters(List.of(), List.of(), List.of(tasks(1, 0, Sample.cpus(2))))));
    }

    @Test
    void anInfeasibleDemandIsReportedWithTheClosestNode() {
        node(LEFT, Sample.cpus(2));
        var gpu = new Demand(List.of(new Demand.Amount("gpu", Demand.UNIT)));
        assertEquals(
                List.of("Task fit waits for 1 gpu: no node has that much; the nearest is n1 with 2 cpu, which lacks 1"
                        + " gpu. Ask for less, or add such a node"),
                explain(new Waiters(List.of(), List.of(), List.of(tasks(1, 0, gpu)))));

        draining = List.of(new Draining(LEFT, Draining.Aim.LEAVE, 0));
        assertEquals(
                List.of("Task fit waits for 1 gpu: every node is being drained. Add a node, or undo a drain with"
                        + " `mobula drain --undo`"),
                explain(new Waiters(List.of(), List.of(), List.of(tasks(1, 0, gpu)))));
    }

    @Test
    void aQuotaIsTheReasonWhereThereIsRoom() {
        node(LEFT, Sample.cpus(4));
        jobShare = new JobShare(1_000, JobShare.quota(0.25));
        actor(Spec.of(1).taking(Sample.cpus(1)), new ActorRecord.Alive(LEFT));
        assertEquals(
                List.of("1 Counter actor waits for 1 cpu: more would exceed the job's quota of 25 % of each node"
                        + " (ConnectOptions.withQuota, mobula.jobs.quota). End some of the program's tasks or actors, or raise"
                        + " the quota"),
                explain(waiters(List.of(actor(Spec.of(2).taking(Sample.cpus(1)), WAITING)))));
    }

    @Test
    void aGroupSaysWhoHoldsTheRoomForItsBundles() {
        node(LEFT, Sample.cpus(2));
        node(RIGHT, Sample.cpus(1));
        actor(Spec.of(1).named("replica digits#1").taking(Sample.cpus(1)), new ActorRecord.Alive(LEFT));
        var group = new GroupRecord(
                new GroupSpec(
                        Sample.group(1),
                        MINE,
                        MINE,
                        "train r1",
                        GroupSpec.Strategy.PACK,
                        List.of(Sample.cpus(1), Sample.cpus(1), Sample.cpus(1))),
                1,
                1,
                new GroupRecord.Waiting(WaitReason.other("there is no room")));
        assertEquals(
                List.of("Placement group train r1 waits for 3 cpu in 3 bundles: actor replica digits#1 of the same"
                        + " program holds 1 of 3 cpu. Stop actors that are no longer needed, or start them with"
                        + " fewer CPUs, such as cpus(0.5), or add a node"),
                explain(Waiters.of(group)));
    }

    @Test
    void aChangedReasonIsReportedAgain() {
        node(LEFT, Sample.cpus(1));
        var use = new CapacityUse(growth, new ClusterView(1, nodes), List.of(), List.of(), List.of(), Map.of());
        var starting =
                actor(Spec.of(1).taking(Sample.cpus(1)), new ActorRecord.Waiting(WaitReason.other("processes start")));
        Wait first = new WaitExplainer(use).explain(Waiters.of(starting)).getFirst();
        assertEquals("1 Counter actor waits for 1 cpu: processes start", first.text());
        actor(Spec.of(2).taking(Sample.cpus(1)), new ActorRecord.Alive(LEFT));
        var full = new CapacityUse(growth, new ClusterView(1, nodes), actors, List.of(), List.of(), Map.of());
        assertNotEquals(
                first.topic(),
                new WaitExplainer(full).explain(Waiters.of(starting)).getFirst().topic());
    }

    @Test
    void aTaskInABundleWaitsForTheActorsThere() {
        node(LEFT, Sample.cpus(2));
        var spec = new GroupSpec(Sample.group(1), MINE, MINE, "pair", GroupSpec.Strategy.PACK, List.of(Sample.cpus(1)));
        groups.add(new GroupRecord(spec, 1, 1, new GroupRecord.Ready(List.of(LEFT))));
        var bundle = new BundleId(Sample.group(1), 0);
        actor(Spec.of(1).named("tenant").taking(Sample.cpus(1)).in(bundle), new ActorRecord.Alive(LEFT));
        var task = new QueuedTasks(1, MINE, "fit", Sample.cpus(1), Optional.of(bundle), 1, 0, 0, Set.of());
        assertEquals(
                List.of("Task fit waits for 1 cpu: actor tenant of the same program holds 1 of 1 cpu. Stop actors that"
                        + " are no longer needed, or start them with fewer CPUs, such as cpus(0.5), or add a"
                        + " node"),
                explain(new Waiters(List.of(), List.of(), List.of(task))));
    }

    @Test
    void anActorOnABusyNodeNamesTheJobsThatUseIt() {
        node(LEFT, Sample.cpus(1));
        running.add(new RunningTasks(LEFT, MINE, 1));
        assertEquals(
                List.of("1 Counter actor waits for 1 cpu on n1: 1 running task of the same program holds the resources."
                        + " It starts when enough of these have ended"),
                explain(waiters(List.of(actor(Spec.of(1).taking(Sample.cpus(1)), new ActorRecord.Placed(LEFT))))));
    }
}
