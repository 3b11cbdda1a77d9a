package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mobula.api.error.ErrorCode;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.Job;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.Release;
import io.mobula.core.control.Replica;
import io.mobula.core.control.SilenceLimits;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Opaque;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader's actor over a {@link HeldLog}, with a probe for the agent of a worker. */
class ControlLeaderTest {
    private static final String WORKER = "127.0.0.1:1";
    private static final UUID CLUSTER = new UUID(1, 1);
    /** So long that no node counts as silent in a test. */
    private static final SilenceLimits LIMITS =
            new SilenceLimits(Duration.ofHours(1).toNanos(), Duration.ofHours(1).toNanos());

    private static final ControlKit KIT = new ControlKit(WORKER);
    private static final String OWN = KIT.membership.address();

    private final HeldLog log = new HeldLog(new Replica("control/1", "127.0.0.1:2", OWN));
    private final TestProbe<String> idle = KIT.actors.createTestProbe();
    private final ToLeader.Register registration = registration("worker", "pekko://mobula@" + WORKER + "#7");
    private ActorRef<LeaderCommand> leader;

    @BeforeEach
    void start() {
        leader = KIT.actors.spawn(ControlLeader.create(new ControlLeader.Setup(
                KIT.membership,
                () -> Optional.of(log),
                new ControlAddresses(List.of(OWN)),
                CLUSTER,
                "token",
                LIMITS,
                Duration.ofHours(1),
                Map::of)));
    }

    @AfterEach
    void stop() {
        KIT.actors.stop(leader);
        KIT.forgetMessages();
    }

    @AfterAll
    static void stopPekko() {
        KIT.close();
    }

    @Test
    void decidesAgainAtTheNextTickWhenAWriteHasFailed() {
        lead(1);
        List<ControlEntry> decided = List.of(new ControlEntry.ClusterCreated(CLUSTER));
        assertEquals(decided, held());
        tick();
        assertEquals(decided, held(), "the first write may still succeed");

        log.failWrites();
        assertEquals(List.of(), held());
        tick();
        assertEquals(decided, held());
    }

    @Test
    void logsADoubledRegistrationOnce() {
        found();
        send(1, registration);
        send(1, registration);
        assertEquals(1, held().size());
        assertEquals(List.of(), answers(), "the entry is not on the disks yet");

        commit();
        assertInstanceOf(ToAgent.Accepted.class, answer());
    }

    @Test
    void aLaterTermGivesTheSameIdToANodeWhoseAnswerWasLost() {
        found();
        ProcessId worker = register();
        leader.tell(new LeaderCommand.Following());
        lead(3);
        assertEquals(3, assertInstanceOf(ToAgent.Leads.class, answer()).lead().term());

        send(1, registration);
        assertEquals(List.of(), held());
        log.completeConfirmations();
        assertEquals(worker, assertInstanceOf(ToAgent.Accepted.class, answer()).self());
    }

    @Test
    void startsOneJobForADoubledRequest() {
        found();
        ProcessId worker = register();
        ToLeader.Request request = startJob(worker);
        send(1, request);
        send(1, request);
        commit();

        List<Object> answers = answers();
        assertEquals(List.of(answers.getFirst(), answers.getFirst()), answers);
        assertEquals(1, log.state().jobs().size());
    }

    @Test
    void refusesANodeThatKnowsALaterTerm() {
        found();
        ProcessId worker = register();
        send(2, startJob(worker));

        assertEquals(new ToAgent.NotLeading(OWN, Optional.empty()), answer());
        assertEquals(List.of(), held());
    }

    @Test
    void answersAReadOnlyWhenAMajorityHasConfirmedItsLead() {
        found();
        send(1, listJobs(register()));
        assertEquals(List.of(), answers());

        log.completeConfirmations();
        assertEquals(
                new ToAgent.Answer.Jobs(List.of()),
                assertInstanceOf(ToAgent.Answered.class, answer()).answer());
    }

    @Test
    void givesTheFactoryForThePresentLifeAtOnceButConfirmsThatALifeIsOver() {
        found();
        ProcessId worker = register();
        send(1, startJob(worker));
        commit();
        answers();
        ProcessId job = log.state().jobs().firstKey();
        var id = new ActorId(1, 1);
        var policy = new ActorSpec.Policy(0, 0, Integer.MAX_VALUE, false, 0);
        var lanes = List.of(new ActorSpec.Lane("", 1));
        var spec = new ActorSpec(
                id, job, job, Optional.empty(), "default", "", "A", Demand.NONE, Optional.empty(), lanes, policy);
        ask(worker, new DirectoryRequest.CreateActor(spec, Opaque.EMPTY));
        commit();
        assertInstanceOf(DirectoryReply.Found.class, reply());

        ask(worker, new DirectoryRequest.FetchCreation(id, 1));
        assertInstanceOf(DirectoryReply.Creation.class, reply());

        ask(worker, new DirectoryRequest.FetchCreation(id, 2));
        assertEquals(List.of(), answers());
        log.completeConfirmations();
        assertInstanceOf(DirectoryReply.Outdated.class, reply());
    }

    private void ask(ProcessId node, DirectoryRequest request) {
        send(1, new ToLeader.Request(UUID.randomUUID(), CLUSTER, node, new ToLeader.Ask.AskDirectory(request)));
    }

    private DirectoryReply reply() {
        var answered = assertInstanceOf(ToAgent.Answered.class, answer());
        return assertInstanceOf(ToAgent.Answer.Replied.class, answered.answer()).reply();
    }

    @Test
    void dropsAReadWhoseConfirmationBelongsToAnEarlierTerm() {
        found();
        send(1, listJobs(register()));
        leader.tell(new LeaderCommand.Following());
        lead(3);
        assertInstanceOf(ToAgent.Leads.class, answer());

        log.completeConfirmations();
        assertEquals(List.of(), answers());
    }

    @Test
    void tellsADeadIncarnationSoAndIgnoresItsLateRequest() {
        found();
        ProcessId dead = register();
        var _ = log.submit(new ControlEntry.NodeDown(dead, ControlEvent.Cause.CRASHED, "it was silent"));
        commit();
        send(1, registration("worker", "pekko://mobula@" + WORKER + "#8"));
        commit();
        assertNotEquals(dead, assertInstanceOf(ToAgent.Accepted.class, answer()).self());

        send(1, startJob(dead));
        commit();
        assertEquals(
                dead, assertInstanceOf(ToAgent.DeclaredDead.class, answer()).process());
        assertEquals(0, log.state().jobs().size());
    }

    private void lead(long term) {
        leader.tell(new LeaderCommand.Leading(log.state(), term));
    }

    /** Begins a cluster in term 1, whose only node is the leader's own. */
    private void found() {
        lead(1);
        commit();
        send(1, registration("control", KIT.membership.member()));
        commit();
        assertInstanceOf(ToAgent.Accepted.class, answer());
    }

    @Test
    void refusesANodeWithAnotherProtocolVersion() {
        found();
        for (int step : List.of(-1, 1)) {
            var release = new Release("other", ControlPlane.RELEASE.protocol() + step);
            send(
                    1,
                    new ToLeader.Register(
                            UUID.randomUUID(),
                            Optional.of(CLUSTER),
                            "token",
                            registration.node(),
                            NodeRole.WORKER,
                            registration.member(),
                            release));
            assertEquals(
                    ErrorCode.VERSION_MISMATCH,
                    assertInstanceOf(ToAgent.Rejected.class, answer()).code());
        }
        assertEquals(List.of(), held());
    }

    @Test
    void refusesALivingNodeThatHasMissedTheUpgrade() {
        found();
        var release = new Release("other", ControlPlane.RELEASE.protocol() - 1);
        var joined = log.submit(new ControlEntry.NodeJoined(
                UUID.randomUUID(), registration.node(), NodeRole.WORKER, registration.member(), release));
        commit();
        send(1, startJob(joined.toCompletableFuture().join().process().orElseThrow()));
        assertEquals(
                ErrorCode.VERSION_MISMATCH,
                assertInstanceOf(ToAgent.Rejected.class, answer()).code());
        assertEquals(List.of(), held());
    }

    private ProcessId register() {
        send(1, registration);
        commit();
        return assertInstanceOf(ToAgent.Accepted.class, answer()).self();
    }

    private static ToLeader.Register registration(String name, String member) {
        var node = new NodeDescription(name, "host", MembershipSystem.addressOf(member), "", Demand.NONE, 9);
        return new ToLeader.Register(
                UUID.randomUUID(), Optional.of(CLUSTER), "token", node, NodeRole.WORKER, member, ControlPlane.RELEASE);
    }

    private static ToLeader.Request startJob(ProcessId node) {
        return new ToLeader.Request(
                UUID.randomUUID(), CLUSTER, node, new ToLeader.Ask.StartJob(new Job("job", node, List.of())));
    }

    private static ToLeader.Request listJobs(ProcessId node) {
        return new ToLeader.Request(UUID.randomUUID(), CLUSTER, node, new ToLeader.Ask.ListJobs());
    }

    private void send(long term, ToLeader message) {
        leader.tell(new LeaderCommand.FromAgent(KIT.probeAt(WORKER).ref().narrow(), term, message));
    }

    private void tick() {
        awaitIdle();
        KIT.pass(Duration.ofNanos(LIMITS.tickNanos()));
    }

    private void commit() {
        awaitIdle();
        log.commit(state -> leader.tell(new LeaderCommand.Applied(state)));
    }

    private List<ControlEntry> held() {
        awaitIdle();
        return log.held();
    }

    private List<Object> answers() {
        awaitIdle();
        return KIT.takeSentTo(WORKER);
    }

    private Object answer() {
        List<Object> answers = answers();
        assertEquals(1, answers.size(), answers::toString);
        return answers.getFirst();
    }

    /** Returns when the leader has handled all earlier messages. */
    private void awaitIdle() {
        leader.tell(new LeaderCommand.Later(() -> idle.ref().tell("idle")));
        idle.expectMessage("idle");
    }
}
