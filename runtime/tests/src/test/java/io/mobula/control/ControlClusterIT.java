package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.control.client.JobSpec;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.ControlEvent.Settled;
import io.mobula.core.control.FollowReport;
import io.mobula.core.control.Membership;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.directory.Sample;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how nodes join, leave and die, and how the control log records jobs. */
class ControlClusterIT extends ControlClusterFixture {
    @Test
    void allNodesLearnOfADeadNodeAndItsDeathSettlesWhenAllHaveConfirmed() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        Node c = startWorker("c");
        assertEquals(List.of(A, B, C), List.of(a.control.self(), b.control.self(), c.control.self()));
        a.awaitView(A, B, C);
        b.awaitView(A, B, C);
        c.awaitView(A, B, C);
        assertTrue(a.control.view().nodes().getFirst().control());

        b.awaitPekko(a, b, c);

        crash(c);
        Died died = b.awaitDeath(1);
        assertEquals(C, died.process());
        assertEquals(Cause.CRASHED, died.cause(), "its port refuses connections");
        assertEquals(died, a.awaitDeath(1));
        a.awaitView(A, B);
        b.awaitView(A, B);
        a.awaitPekko(a, b);
        b.awaitPekko(a, b);

        ProcessId driver = await(b.control.startJob(job(B)));
        a.control.confirm(A, 1);
        b.control.confirm(B, 1);
        b.control.confirm(driver, 1);
        a.await(heard -> heard.contains(new Settled(1)));
        b.await(heard -> heard.contains(new Settled(1)));
    }

    @Test
    @Tag("slow")
    void aSilentNodeWhosePortIsOpenGetsAtLeastThreeTimeouts() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        a.awaitView(A, B);
        var stuck = new Semaphore(0);
        b.control.runOnActorThread(stuck::acquireUninterruptibly);
        try {
            Died died = a.awaitDeath(1);
            assertEquals(Cause.UNREACHABLE, died.cause());
            Matcher detail = Pattern.compile("no heartbeat for (\\d+) ms; its port is still open")
                    .matcher(died.detail());
            assertTrue(detail.find(), died.detail());
            assertTrue(Long.parseLong(detail.group(1)) >= 3 * NODE_TIMEOUT.toMillis(), died.detail());
        } finally {
            stuck.release();
        }
    }

    @Test
    void aMessageThatCausesAnExceptionDoesNotStopTheLeader() throws Exception {
        Node a = startControl();
        await(a.control.driverDied(await(a.control.startJob(job(A))), Cause.LEFT, "done"));
        var answered = new CompletableFuture<ToAgent>();
        try (var other = MembershipSystem.start("127.0.0.1", 0, Optional.empty(), TIMING.gossip())) {
            ActorRef<ToAgent> self = other.system()
                    .systemActorOf(
                            Behaviors.receiveMessage(answer -> {
                                answered.complete(answer);
                                return Behaviors.same();
                            }),
                            MembershipSystem.AGENT,
                            Props.empty());
            var impossible = new PublishedState.Progress(0, -5, 0);
            for (ToLeader message : List.of(
                    new ToLeader.Heartbeat(
                            A, cluster, ToLeader.PekkoMembership.JOINED, impossible, FollowReport.NOTHING, Map.of()),
                    new ToLeader.QueryKeeper(cluster, TOKEN)))
                other.leaderAt("127.0.0.1:" + port).tell(new LeaderCommand.FromAgent(self, 0, message));
            assertInstanceOf(ToAgent.KeeperState.class, await(answered));
        }
        assertEquals(ProcessId.driver(2), await(a.control.startJob(job(A))));
    }

    @Test
    void aNodeConfirmsManyDeathsAtOnce() throws Exception {
        int deaths = 1_000;
        var died = new ArrayList<Died>();
        for (int i = 1; i <= deaths; i++) died.add(new Died(i, ProcessId.driver(i), Cause.LEFT, ""));
        var itself = new ClusterView.Node(B, "b", "host", "127.0.0.1:9", "", Demand.NONE, false, 1);
        var view = new StateUpdate.ViewChange(0, 1, List.of(new Membership.Entry(1, itself)), Optional.of(List.of()));
        var news = new StateUpdate(
                Optional.of(ControlEvent.EarlierDeaths.NONE), died, deaths, 0, Optional.of(view), List.of());

        String contact = "127.0.0.1:" + port;
        var lead = new ToAgent.Lead(contact, 1, List.of(contact));
        var beats = new AtomicInteger();
        var beatsUntilConfirmed = new CompletableFuture<Integer>();
        Behavior<LeaderCommand> leader = Behaviors.receiveMessage(command -> {
            var from = (LeaderCommand.FromAgent) command;
            if (from.message() instanceof ToLeader.Register register) {
                from.agent().tell(new ToAgent.Accepted(register.request(), cluster, B, lead));
            } else if (from.message() instanceof ToLeader.Heartbeat beat) {
                int count = beats.incrementAndGet();
                if (beat.confirmations().get(B) == deaths) beatsUntilConfirmed.complete(count);
                from.agent()
                        .tell(new ToAgent.Update(
                                lead, beat.progress().isNew() ? news : StateUpdate.NOTHING, true, true));
            }
            return Behaviors.same();
        });
        try (var control = MembershipSystem.start("127.0.0.1", port, Optional.empty(), TIMING.gossip())) {
            control.system().systemActorOf(leader, MembershipSystem.LEADER, Props.empty());
            Node b = startWorker("b");
            for (int i = 1; i <= deaths; i++) b.control.confirm(B, i);
            assertTrue(await(beatsUntilConfirmed) < deaths / 2, "so many heartbeats: " + beats);
        }
    }

    @Test
    void anExecutorThatItsNodeDoesNotKnowIsDeclaredDead() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        ProcessId job = await(a.control.startJob(job(A)));
        var host = new ClusterView.Node(B, "b", "host", "127.0.0.1:9", "", Demand.NONE, false, 1);
        ProcessId executor = await(a.control.startExecutor(new ClusterView.Executor(job, host)));
        assertEquals(new Died(1, executor, Cause.CRASHED, "its node did not start it"), b.awaitDeath(1));

        var own = new ClusterView.Node(A, "a", "host", "127.0.0.1:9", "", Demand.NONE, false, 1);
        ProcessId known = await(a.control.startExecutor(new ClusterView.Executor(job, own)));
        for (ProcessId each : List.of(A, job, known)) a.control.confirm(each, 1);
        b.control.confirm(B, 1);
        a.await(heard -> heard.contains(new Settled(1)));
        assertEquals(1, a.deaths().size(), "the other one lives");
    }

    @Test
    void jobsAreRecordedFoundAndEnded() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        JobSpec spec = job(B);
        ProcessId driver = await(b.control.startJob(spec));
        assertEquals(ProcessId.driver(1), driver);
        assertEquals(spec, await(a.control.job(driver)), "from the log");
        assertEquals(spec, await(b.control.job(driver)), "from the cache");

        await(b.control.driverDied(driver, Cause.LEFT, "done"));
        assertEquals(new Died(1, driver, Cause.LEFT, "done"), a.awaitDeath(1));
        var gone = assertThrows(ExecutionException.class, () -> await(a.control.job(driver)));
        assertEquals(ErrorCode.SESSION_CLOSED, ((MobulaException) gone.getCause()).code());
        assertEquals(ProcessId.driver(2), await(b.control.startJob(spec)));
    }

    @Test
    void lostMessagesAreRepeatedAndTakeEffectOnce() throws Exception {
        losses = new MessageLoss(0.2);
        Node a = startControl();
        Node b = startWorker("b");
        Node c = startWorker("c");
        for (int i = 1; i <= 10; i++) assertEquals(ProcessId.driver(i), await(b.control.startJob(job(B))));
        for (int i = 1; i <= 10; i++)
            assertEquals(
                    Sample.actor(i), create(b, actor(i, ProcessId.driver(1))).id());
        crash(c);
        for (Node node : List.of(a, b)) {
            assertEquals(C, node.awaitDeath(1).process());
            node.control.confirm(node.control.self(), 1);
            for (int i = 1; i <= 10; i++) if (node == b) node.control.confirm(ProcessId.driver(i), 1);
        }
        a.await(heard -> heard.contains(new Settled(1)));
        b.await(heard -> heard.contains(new Settled(1)));
    }

    @Test
    void aRestartedControlNodeGetsANewIncarnationAndLosesNoAcknowledgedEntry() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        ProcessId driver = await(b.control.startJob(job(B)));
        crash(a);
        CompletionStage<ProcessId> meanwhile = b.control.startJob(job(B));

        Node again = startControl();
        assertEquals(ProcessId.node(1, 2), again.control.self());
        assertEquals(new Died(1, A, Cause.RESTARTED, "it came back as node-1.2"), b.awaitDeath(1));
        assertEquals(ProcessId.driver(2), await(meanwhile), "what was asked in its absence is done");
        assertEquals(job(B), await(again.control.job(driver)));
        again.awaitView(ProcessId.node(1, 2), B);

        await(b.control.driverDied(driver, Cause.LEFT, ""));
        assertEquals(2, again.awaitDeath(2).index());
        assertFalse(b.death.isDone(), "the others keep their identity");
        again.awaitPekko(again, b);
        b.awaitPekko(again, b);
    }

    @Test
    @Tag("slow")
    void aRestartedControlNodeJoinsTheExistingPekkoCluster() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        Node c = startWorker("c");
        a.awaitPekko(a, b, c);
        c.awaitPekko(a, b, c);
        crash(a);
        Node again = startControl();
        again.awaitPekko(again, b, c);
        b.awaitPekko(again, b, c);
        assertEquals(List.of(ProcessId.node(1, 2), B, C), processes(again.control.view()));
    }

    @Test
    void allNodesLearnAtOnceThatANodeHasLeftAndItCanJoinAgain() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        running.remove(b);
        b.control.close();
        assertEquals(Cause.LEFT, a.awaitDeath(1).cause());
        assertFalse(b.death.isDone(), "its own goodbye is no news to it");
        Node again = startWorker("b");
        assertEquals(ProcessId.node(2, 2), again.control.self());
        assertEquals(1, again.awaitDeath(1).index(), "a newcomer hears all deaths");
    }

    @Test
    void aNodeLearnsThatItIsDeadWhenAnotherOneStartsUnderItsName() throws Exception {
        startControl();
        Node b = startWorker("b");
        Node second = startWorker("b");
        assertEquals(ProcessId.node(2, 2), second.control.self());
        assertTrue(b.death.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS).contains("node-2.2"), b.death.join());
    }

    @Test
    void nodesWithAnotherTokenOrClusterAreRefusedWithTheReason() throws Exception {
        startControl();
        assertRefused(ErrorCode.TOKEN_REFUSED, workerSettings(Optional.of(cluster), "guess", TIMING));
        assertRefused(ErrorCode.CLUSTER_MISMATCH, workerSettings(Optional.of(new UUID(1, 1)), TOKEN, TIMING));
        Node anyCluster = start(workerSettings(Optional.empty(), TOKEN, TIMING), "b");
        assertEquals(B, anyCluster.control.self());
    }

    private static void assertRefused(ErrorCode code, ControlSettings settings) {
        var refused = assertThrows(MobulaException.class, () -> ControlPlane.start(settings, describe("x"), _ -> {}));
        assertEquals(code, refused.code());
    }

    @Test
    void withoutAControlNodeTheStartFailsAndNamesItsAddress() {
        var impatient = TIMING.withRequestLimit(Duration.ofMillis(600));
        var refused = assertThrows(
                MobulaException.class,
                () -> ControlPlane.start(workerSettings(Optional.empty(), TOKEN, impatient), describe("x"), _ -> {}));
        assertEquals(ErrorCode.CONNECTION_TIMED_OUT, refused.code());
        assertTrue(refused.detail().contains("127.0.0.1:" + port), refused.detail());
    }
}
