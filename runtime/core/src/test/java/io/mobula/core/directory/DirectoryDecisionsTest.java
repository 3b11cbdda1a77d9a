package io.mobula.core.directory;

import static io.mobula.core.directory.GroupSpec.Strategy.PACK;
import static io.mobula.core.directory.GroupSpec.Strategy.SPREAD;
import static io.mobula.core.directory.GroupSpec.Strategy.STRICT_PACK;
import static io.mobula.core.directory.GroupSpec.Strategy.STRICT_SPREAD;
import static io.mobula.core.directory.Sample.cpus;
import static io.mobula.core.directory.Sample.groupOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.directory.DirectoryRequest.CreateGroup;
import io.mobula.core.directory.DirectoryRequest.EndActor;
import io.mobula.core.directory.Sample.Spec;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.NodeOffer;
import io.mobula.core.message.Selector;
import io.mobula.core.message.Share;
import io.mobula.core.message.WaitReason;
import io.mobula.core.share.Compute;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DirectoryDecisionsTest {
    private final Sample sample = new Sample();

    private List<ProcessId> placed(GroupSpec spec) {
        sample.asks(new CreateGroup(spec));
        sample.decides();
        return assertInstanceOf(
                        GroupRecord.Placed.class,
                        sample.directory.view().groups().get(spec.id()).state())
                .nodes();
    }

    private String waiting(GroupSpec spec) {
        sample.asks(new CreateGroup(spec));
        sample.decides();
        return assertInstanceOf(
                        GroupRecord.Waiting.class,
                        sample.directory.view().groups().get(spec.id()).state())
                .why();
    }

    @Test
    void actorsGoToTheNodeWithTheFewest() {
        sample.joins(1, 4);
        sample.joins(2, 4);
        sample.joins(3, 4);
        for (int id = 1; id <= 9; id++) sample.creates(Spec.of(id));
        sample.decides();
        for (ClusterInfo.Site site : sample.nodes())
            assertEquals(3, sample.directory.ledger().at(site.node()).count());
    }

    @Test
    void siblingsAreSpreadAlsoWhereOneNodeHasManyOtherActors() {
        ProcessId busy = sample.joins(1, 4);
        for (int id = 1; id <= 5; id++) place(Spec.of(id));
        ProcessId idle = sample.joins(2, 4);
        sample.creates(Spec.of(6).named("model#1"));
        sample.creates(Spec.of(7).named("model#2"));
        sample.decides();
        assertEquals(new ActorRecord.Placed(idle), sample.state(6));
        assertEquals(new ActorRecord.Placed(busy), sample.state(7));
        assertEquals(new ActorRecord.Placed(idle), place(Spec.of(8).named("other#1")));
    }

    @Test
    void siblingsStaySpreadWhileTheyAreReplacedOneByOne() {
        ProcessId busy = sample.joins(1, 4);
        for (int id = 1; id <= 5; id++) place(Spec.of(id));
        ProcessId idle = sample.joins(2, 4);
        place(Spec.of(8).named("model#8"));
        place(Spec.of(9).named("model#9"));
        assertEquals(new ActorRecord.Placed(idle), place(Spec.of(10).named("model#10")));
        sample.asks(new EndActor(Sample.actor(8), ActorEnd.KILLED, ""));
        assertEquals(new ActorRecord.Placed(busy), place(Spec.of(11).named("model#11")));
    }

    private ActorRecord.State place(Spec actor) {
        sample.creates(actor);
        sample.decides();
        return sample.state(actor.id());
    }

    @Test
    void actorsAreSpreadOverNodesWhereTheirJobsProcessIsStillStarting() {
        ProcessId ready = sample.joins(1, 4);
        ProcessId late = sample.joinsWithoutHosts(2, 4);
        ProcessId never = sample.joinsWithoutHosts(3, 4);
        for (int id = 1; id <= 3; id++) sample.creates(Spec.of(id));
        sample.decides();
        assertEquals(1, sample.directory.ledger().at(ready).count());

        sample.hasHosts(late);
        sample.decides();
        assertEquals(1, sample.directory.ledger().at(late).count());

        sample.nowNanos += Sample.AWAITED_NANOS;
        sample.decides();
        assertEquals(0, sample.directory.ledger().at(never).count());
        assertEquals(0, sample.directory.waiting().size(), "a process that does not come is not waited for");
    }

    @Test
    void aGroupIsSpreadOverNodesWhereItsJobsProcessIsStillStarting() {
        ProcessId ready = sample.joins(1, 4);
        ProcessId late = sample.joinsWithoutHosts(2, 4);
        assertEquals(
                "its job's executors are being started on node-2.1", waiting(groupOf(1, SPREAD, cpus(1), cpus(1))));
        sample.hasHosts(late);
        sample.decides();
        assertEquals(Set.of(ready, late), Set.copyOf(((GroupRecord.Placed) sample.groupState(1)).nodes()));
    }

    private List<ProcessId> askedNodes() {
        DirectoryChange all = sample.directory.view().since(0, Long.MAX_VALUE).orElseThrow();
        return sample.nodes().stream()
                .map(ClusterInfo.Site::node)
                .filter(node -> AwaitedHosts.jobsWaitingFor(node, all).contains(Sample.DRIVER))
                .toList();
    }

    @Test
    void onlyTheNodesThatActorsAndGroupsNeedStartAnExecutorAllAtOnce() {
        for (int node = 1; node <= 20; node++) sample.joinsWithoutHosts(node, 4);
        for (int id = 1; id <= 3; id++) sample.creates(Spec.of(id));
        sample.asks(new CreateGroup(groupOf(1, SPREAD, cpus(4), cpus(4))));
        sample.decides();
        List<ProcessId> asked = askedNodes();
        assertTrue(asked.size() >= 3 && asked.size() <= 5, asked.toString());
        for (ProcessId node : asked.reversed()) {
            sample.hasHosts(node);
            sample.decides();
            assertTrue(asked.containsAll(askedNodes()), "no further node is asked");
        }
        assertEquals(0, sample.directory.waiting().size());
    }

    @Test
    void anotherNodeIsAskedWhenAnExecutorDoesNotCome() {
        for (int node = 1; node <= 2; node++) sample.joinsWithoutHosts(node, 4);
        sample.creates(Spec.of(1));
        sample.decides();
        List<ProcessId> first = askedNodes();
        sample.nowNanos += Sample.AWAITED_NANOS;
        sample.decides();
        assertEquals(1, askedNodes().size());
        assertNotEquals(first, askedNodes());
    }

    @Test
    void anActorWaitsForRoomAndSaysForWhat() {
        ProcessId node = sample.joins(1, 2);
        sample.creates(Spec.of(1).taking(cpus(2)));
        sample.creates(Spec.of(2).taking(cpus(1)));
        assertEquals(List.of(), sample.decides());
        assertEquals(
                new ActorRecord.Waiting(WaitReason.other("no node has 1 cpu left beside its other actors and bundles")),
                sample.state(2));
        sample.asks(new EndActor(Sample.actor(1), ActorEnd.KILLED, ""));
        sample.decides();
        assertEquals(new ActorRecord.Placed(node), sample.state(2));
    }

    @Test
    void aRequestThatDoesNotFitLetsOthersPass() {
        sample.joins(1, 2);
        sample.creates(Spec.of(1).taking(cpus(8)));
        sample.creates(Spec.of(2).taking(cpus(2)));
        assertEquals(1, sample.decides().size());
        assertInstanceOf(ActorRecord.Placed.class, sample.state(2));
    }

    @Test
    void anInfeasibleRequestFailsAfterTheGraceAndNamesTheLargestNode() {
        sample.joins(1, 2);
        sample.joins(2, 3);
        sample.creates(Spec.of(1).taking(cpus(8)));
        var grace = new InfeasibleTimeouts(100);
        var infeasible = sample.decides();
        assertEquals(List.of(), grace.expired(infeasible, 1_000));
        assertEquals(List.of(), grace.expired(infeasible, 1_099));
        grace.expired(infeasible, 1_100).forEach(sample::apply);
        var dead = assertInstanceOf(ActorRecord.Dead.class, sample.state(1));
        assertEquals(ActorEnd.INFEASIBLE, dead.cause());
        assertEquals("no node can provide 8 cpu; the nearest is n2 with 3 cpu, which lacks 5 cpu", dead.detail());
    }

    @Test
    void workThatWaitsOrEndsForAProjectsQuotaSaysSoInAField() {
        sample.joins(1, 8);
        sample.quota = Compute.of(cpus(2));
        for (int id = 1; id <= 2; id++) sample.creates(Spec.of(id).taking(cpus(2)));
        sample.creates(Spec.of(3).taking(cpus(3)));
        sample.asks(new CreateGroup(groupOf(1, PACK, cpus(3))));

        sample.decides();

        assertInstanceOf(ActorRecord.Placed.class, sample.state(1));
        assertTrue(assertInstanceOf(ActorRecord.Waiting.class, sample.state(2))
                .reason()
                .isQuota());
        assertEquals(
                ActorEnd.OVER_QUOTA,
                assertInstanceOf(ActorRecord.Dead.class, sample.state(3)).cause());
        assertTrue(assertInstanceOf(GroupRecord.Removed.class, sample.groupState(1))
                .isOverQuota());
    }

    /** The nodes of earlier releases start an executor only when they read these words. */
    @Test
    void theReasonThatAsksForAnExecutorKeepsItsWords() {
        ProcessId node = sample.joinsWithoutHosts(1, 2);
        sample.creates(Spec.of(1));

        sample.decides();

        assertEquals(
                new ActorRecord.Waiting(new WaitReason(
                        WaitReason.Kind.EXECUTORS, "its job's executors are being started on node-1.1", List.of(node))),
                sample.state(1));
    }

    @Test
    void actorsAndBundlesOfAJobStayWithinItsQuotaOnEachNode() {
        ProcessId first = sample.joins(1, 4);
        ProcessId second = sample.joins(2, 4);
        var other = ProcessId.driver(2);
        sample.starts(other);
        sample.allows(Sample.DRIVER, new JobShare(Share.EQUAL, JobShare.quota(0.5)));
        assertEquals(
                List.of(first, second),
                placed(groupOf(1, PACK, cpus(2), cpus(1))).stream().sorted().toList());
        for (int id = 1; id <= 2; id++) sample.creates(Spec.of(id).taking(cpus(1)));
        assertEquals(List.of(), sample.decides());
        assertInstanceOf(ActorRecord.Placed.class, sample.state(1));
        assertEquals(
                new ActorRecord.Waiting(
                        WaitReason.other("no node has 1 cpu left beside its other actors and bundles within the job's"
                                + " quota of 50 % of each node (ConnectOptions.withQuota, mobula.jobs.quota)")),
                sample.state(2));
        for (int id = 3; id <= 4; id++) sample.creates(Spec.of(id).of(other).taking(cpus(2)));
        sample.decides();
        for (int id = 3; id <= 4; id++) assertInstanceOf(ActorRecord.Placed.class, sample.state(id));
        sample.creates(Spec.of(5).taking(cpus(3)));
        assertEquals(
                "no node can provide 3 cpu; the nearest is n1 with 2 cpu, which lacks 1 cpu within the job's quota"
                        + " of 50 % of each node (ConnectOptions.withQuota, mobula.jobs.quota)",
                sample.decides().getFirst().why());
    }

    @Test
    void aRequestThatWasPlacedOnceWaitsWithoutLimitForASimilarNode() {
        sample.joins(1, 2);
        ProcessId large = sample.joins(2, 8);
        placed(groupOf(1, STRICT_SPREAD, cpus(1), cpus(1)));
        sample.creates(Spec.of(1).taking(cpus(7)).restarting(-1));
        sample.decides();
        assertEquals(new ActorRecord.Placed(large), sample.state(1));

        sample.dies(large);
        assertEquals(List.of(), sample.decides(), "nothing is given up");
        assertEquals(
                new ActorRecord.Waiting(
                        WaitReason.other("no node can provide 7 cpu; the nearest is n1 with 2 cpu, which lacks 5 cpu;"
                                + " it had a node before, and waits until one like it is back")),
                sample.state(1));
        assertInstanceOf(GroupRecord.Waiting.class, sample.groupState(1));

        ProcessId back = sample.joins(ProcessId.node(2, 2), cpus(8));
        sample.decides();
        assertEquals(new ActorRecord.Placed(back), sample.state(1));
        assertInstanceOf(GroupRecord.Placed.class, sample.groupState(1));

        sample.dies(back);
        sample.decides();
        sample.dies(Sample.DRIVER);
        assertInstanceOf(ActorRecord.Dead.class, sample.state(1), "it waits no longer than its job lasts");
        assertInstanceOf(GroupRecord.Removed.class, sample.groupState(1));
    }

    @Test
    void aLargeNodeThatJoinsWithinTheGraceEndsTheWait() {
        sample.joins(1, 2);
        sample.creates(Spec.of(1).taking(cpus(8)));
        var grace = new InfeasibleTimeouts(100);
        grace.expired(sample.decides(), 1_000);
        ProcessId large = sample.joins(2, 8);
        assertEquals(List.of(), grace.expired(sample.decides(), 1_200));
        assertEquals(new ActorRecord.Placed(large), sample.state(1));
    }

    @Test
    void aLabelIsADemandThatOnlyLabelledNodesMeet() {
        sample.joins(1, 4);
        var label = new Demand.Amount(Selector.label("zone", "a"), Selector.PLENTY);
        ProcessId labelled = sample.joins(
                ProcessId.node(2, 1), new Demand(List.of(new Demand.Amount("cpu", 4 * Demand.UNIT), label)));
        var demand = new Demand(List.of(new Demand.Amount(Selector.label("zone", "a"), 1)));
        for (int id = 1; id <= 20; id++) sample.creates(Spec.of(id).taking(demand));
        sample.decides();
        for (int id = 1; id <= 20; id++) assertEquals(new ActorRecord.Placed(labelled), sample.state(id));
        assertEquals(cpus(4), sample.node(labelled).orElseThrow().capacity().resources());
    }

    @Test
    void packTakesOneNodeIfOneHasRoomAndTheTightest() {
        sample.joins(1, 8);
        ProcessId tight = sample.joins(2, 4);
        sample.joins(3, 2);
        assertEquals(List.of(tight, tight), placed(groupOf(1, PACK, cpus(2), cpus(2))));
    }

    @Test
    void packTakesMoreNodesIfItMust() {
        sample.joins(1, 2);
        sample.joins(2, 2);
        sample.joins(3, 2);
        List<ProcessId> nodes = placed(groupOf(1, PACK, cpus(1), cpus(1), cpus(1), cpus(1)));
        assertEquals(2, new HashSet<>(nodes).size());
    }

    @Test
    void strictPackTakesOneNodeOrNone() {
        sample.joins(1, 2);
        ProcessId large = sample.joins(2, 4);
        assertEquals(List.of(large, large), placed(groupOf(1, STRICT_PACK, cpus(2), cpus(1))));
        waiting(groupOf(2, STRICT_PACK, cpus(2), cpus(1)));
        assertTrue(waiting(groupOf(3, STRICT_PACK, cpus(3), cpus(2))).contains("STRICT_PACK"));
        assertEquals(1, sample.decides().size(), "only the one that is larger than any node");
    }

    @Test
    void spreadUsesAsManyNodesAsItCan() {
        sample.joins(1, 4);
        sample.joins(2, 4);
        List<ProcessId> nodes = placed(groupOf(1, SPREAD, cpus(1), cpus(1), cpus(1)));
        assertEquals(2, new HashSet<>(nodes).size());
    }

    @Test
    void strictSpreadNeedsANodeForEach() {
        sample.joins(1, 4);
        sample.joins(2, 4);
        List<ProcessId> nodes = placed(groupOf(1, STRICT_SPREAD, cpus(1), cpus(3)));
        assertEquals(2, new HashSet<>(nodes).size());
        String why = waiting(groupOf(2, STRICT_SPREAD, cpus(1), cpus(1), cpus(1)));
        assertEquals("each of 3 bundles needs a node of its own (STRICT_SPREAD), and the cluster has 2", why);
        assertEquals(1, sample.decides().size());
    }

    @Test
    void theClustersTotalCapacityMayOverflow() {
        var most = new Demand(List.of(new Demand.Amount("memory", Long.MAX_VALUE / 2)));
        for (int node = 1; node <= 3; node++) sample.joins(ProcessId.node(node, 1), most);
        sample.creates(Spec.of(1).taking(most));
        sample.decides();
        var third = new Demand(List.of(new Demand.Amount("memory", Long.MAX_VALUE / 3)));
        assertTrue(waiting(groupOf(1, SPREAD, third, third, third)).startsWith("there is no room"));
        assertEquals(List.of(), sample.decides());
    }

    @Test
    void aGroupThatDoesNotFitTakesNothing() {
        ProcessId node = sample.joins(1, 4);
        sample.creates(Spec.of(1).taking(cpus(3)));
        sample.decides();
        assertTrue(waiting(groupOf(1, PACK, cpus(1), cpus(1))).startsWith("there is no room"));
        assertEquals(cpus(3), sample.directory.ledger().at(node).demand());
    }

    @Test
    void anActorInABundleWaitsUntilTheBundleHasRoom() {
        sample.joins(1, 4);
        placed(groupOf(1, PACK, cpus(1)));
        sample.reserves(1);
        var bundle = new BundleId(Sample.group(1), 0);
        sample.creates(Spec.of(1).taking(cpus(1)).in(bundle));
        sample.creates(Spec.of(2).taking(cpus(1)).in(bundle));
        sample.decides();
        assertInstanceOf(ActorRecord.Placed.class, sample.state(1));
        assertInstanceOf(ActorRecord.Waiting.class, sample.state(2));
        sample.asks(new EndActor(Sample.actor(1), ActorEnd.KILLED, ""));
        sample.decides();
        assertInstanceOf(ActorRecord.Placed.class, sample.state(2));
    }

    private static Demand gpus(double count) {
        return new Demand(List.of(new Demand.Amount("gpu", Math.round(count * Demand.UNIT))));
    }

    @Test
    void anActorIsPlacedOnlyWhereOneDeviceHasRoomForItsFraction() {
        sample.joins(ProcessId.node(1, 1), gpus(2));
        for (int id = 1; id <= 3; id++) sample.creates(Spec.of(id).taking(gpus(0.6)));
        sample.decides();
        assertInstanceOf(ActorRecord.Placed.class, sample.state(2));
        assertInstanceOf(ActorRecord.Waiting.class, sample.state(3));
        ProcessId second = sample.joins(ProcessId.node(2, 1), gpus(1));
        sample.decides();
        assertEquals(new ActorRecord.Placed(second), sample.state(3));
    }

    @Test
    void fractionsOfBundlesMustFitOnTheDevices() {
        ProcessId first = sample.joins(ProcessId.node(1, 1), gpus(2));
        GroupSpec three = Sample.groupOf(1, GroupSpec.Strategy.PACK, gpus(0.6), gpus(0.6), gpus(0.6));
        String why = waiting(three);
        assertTrue(why.startsWith("3 bundles need at least 0.6 gpu each, and the GPUs have room for 2"), why);
        ProcessId second = sample.joins(ProcessId.node(2, 1), gpus(1));
        assertEquals(List.of(first, first, second), placed(three));
    }

    @Test
    void onlyWorkThatTheOfferedNodesCannotHoldIsInfeasible() {
        sample.joins(1, 2);
        sample.offers = List.of(new NodeOffer(cpus(4), 1));
        sample.creates(Spec.of(1).taking(cpus(4)));
        sample.creates(Spec.of(2).taking(cpus(5)));
        sample.asks(new CreateGroup(Sample.groupOf(3, GroupSpec.Strategy.PACK, cpus(2), cpus(4))));
        sample.asks(new CreateGroup(Sample.groupOf(4, GroupSpec.Strategy.PACK, cpus(4), cpus(4))));
        assertEquals(
                List.of(new Subject.OfActor(Sample.actor(2)), new Subject.OfGroup(Sample.group(4))),
                DirectoryDecisions.decide(sample.directory, sample).infeasible().stream()
                        .map(DirectoryDecisions.Infeasible::subject)
                        .toList());

        sample.offers = List.of();
        assertEquals(
                4,
                DirectoryDecisions.decide(sample.directory, sample).infeasible().size());
    }
}
