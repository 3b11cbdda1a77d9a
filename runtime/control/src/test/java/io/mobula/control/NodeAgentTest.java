package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.control.client.EventFeed;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The agent of a worker, with two probes for control nodes. */
class NodeAgentTest {
    private static final String A = "127.0.0.1:1";
    private static final String B = "127.0.0.1:2";
    private static final UUID CLUSTER = new UUID(1, 1);
    private static final ProcessId SELF = ProcessId.node(3, 2);
    private static final Duration HEARTBEAT = ControlSettings.Timing.DEFAULT.heartbeat();
    private static final ToAgent.Answer DONE = new ToAgent.Answer.Done();
    private static final ControlKit KIT = new ControlKit(A, B);

    private final TestProbe<AgentCommand> replica = KIT.actors.createTestProbe();
    private final EventFeed feed = new EventFeed();
    private final List<String> deaths = new CopyOnWriteArrayList<>();
    private ActorRef<AgentCommand> agent;
    private ToLeader.Register registration;

    @BeforeEach
    void start() {
        agent = KIT.actors.spawn(NodeAgent.create(new NodeAgent.Setup(
                KIT.membership,
                new ControlAddresses(List.of(A, B)),
                Optional.of(replica.ref()),
                new NodeDescription("worker", "host", "127.0.0.1:3", "", Demand.NONE, 9),
                NodeRole.WORKER,
                Optional.of(CLUSTER),
                "token",
                ControlSettings.Timing.DEFAULT,
                KIT::nanos,
                feed,
                new CompletableFuture<>(),
                deaths::add)));
        registration = (ToLeader.Register)
                KIT.probeAt(A).expectMessageClass(LeaderCommand.FromAgent.class).message();
        assertEquals(List.of(registration), sentTo(B));
    }

    @AfterEach
    void stop() {
        KIT.actors.stop(agent);
        KIT.forgetMessages();
        feed.close();
    }

    @AfterAll
    static void stopPekko() {
        KIT.close();
    }

    @Test
    void repeatsALostRegistrationToAllControlNodesUnderOneId() {
        for (int lost = 0; lost < 2; lost++) {
            pass(Duration.ofMillis(200));
            assertEquals(List.of(registration), sentTo(A));
            assertEquals(List.of(registration), sentTo(B));
        }
    }

    @Test
    void takesItsIdOnlyFromTheFirstAnswerToItsOwnRegistration() {
        agent.tell(new ToAgent.Accepted(new UUID(7, 7), CLUSTER, ProcessId.node(3, 1), lead(A, 1)));
        assertEquals(List.of(registration), sentTo(A), "that answer was for an earlier process at this address");

        join();
        agent.tell(new ToAgent.Accepted(registration.request(), CLUSTER, ProcessId.node(3, 3), lead(A, 1)));
        pass(HEARTBEAT);
        assertEquals(
                List.of(SELF),
                sentTo(A, ToLeader.Heartbeat.class).stream()
                        .map(ToLeader.Heartbeat::process)
                        .toList());
    }

    @Test
    void followsOneHintBetweenTwoTicks() {
        agent.tell(new ToAgent.NotLeading(A, Optional.of(B)));
        assertEquals(List.of(registration), sentTo(B));
        agent.tell(new ToAgent.NotLeading(B, Optional.of(A)));
        assertEquals(List.of(), sentTo(A), "two nodes that name each other would keep it busy");
    }

    @Test
    void asksAllControlNodesWhenTwoHeartbeatsHadNoAnswer() {
        join();
        for (int unanswered = 0; unanswered < 2; unanswered++) {
            pass(HEARTBEAT);
            assertEquals(1, sentTo(A, ToLeader.Heartbeat.class).size());
            assertEquals(List.of(), sentTo(B));
        }
        pass(HEARTBEAT);
        assertEquals(1, sentTo(A, ToLeader.Heartbeat.class).size());
        assertEquals(1, sentTo(B, ToLeader.Heartbeat.class).size());
    }

    @Test
    void repeatsALostRequestUntilTheFirstAnswer() {
        join();
        PendingRequests.Pending request = submit(Duration.ofMinutes(1));
        assertEquals(List.of(request.request()), requestsTo(A));
        pass(HEARTBEAT);
        assertEquals(List.of(request.request()), requestsTo(A));

        agent.tell(new ToAgent.Answered(request.request(), DONE));
        agent.tell(new ToAgent.Answered(request.request(), new ToAgent.Answer.NoSuchJob()));
        pass(HEARTBEAT);
        assertEquals(List.of(), requestsTo(A));
        assertEquals(DONE, request.answer().resultNow());
    }

    @Test
    void failsARequestAtItsLimitAndDoesNotSendItAgain() {
        join();
        PendingRequests.Pending request = submit(HEARTBEAT.multipliedBy(2));
        pass(HEARTBEAT);
        assertEquals(2, requestsTo(A).size());
        assertFalse(request.answer().isDone());

        pass(HEARTBEAT);
        assertEquals(List.of(), requestsTo(A));
        assertEquals(ErrorCode.CONNECTION_TIMED_OUT, failureOf(request));
        agent.tell(new ToAgent.Leads(lead(B, 2)));
        assertEquals(List.of(), requestsTo(B));
    }

    @Test
    void givesANewLeaderItsOpenRequestsAtOnceAndOnlyOnce() {
        join();
        PendingRequests.Pending request = submit(Duration.ofMinutes(1));
        assertEquals(List.of(request.request()), requestsTo(A));

        agent.tell(new ToAgent.Leads(lead(B, 2)));
        assertEquals(List.of(request.request()), requestsTo(B));
        agent.tell(new ToAgent.Leads(lead(B, 2)));
        assertEquals(List.of(), sentTo(B));
        assertEquals(List.of(), sentTo(A));
    }

    @Test
    void ignoresALateAnnouncementOfAnEarlierLeader() {
        join();
        agent.tell(new ToAgent.Leads(lead(B, 3)));
        agent.tell(new ToAgent.Leads(lead(A, 2)));
        pass(HEARTBEAT);

        assertEquals(List.of(), sentTo(A));
        assertEquals(
                List.of(3L, 3L),
                KIT.takeSentTo(B).stream()
                        .map(sent -> ((LeaderCommand.FromAgent) sent).term())
                        .toList());
    }

    @Test
    void survivesTheLateDeathOfItsEarlierIncarnation() {
        join();
        agent.tell(new ToAgent.DeclaredDead(ProcessId.node(3, 1), "it was silent"));
        pass(HEARTBEAT);

        assertEquals(1, sentTo(A, ToLeader.Heartbeat.class).size());
        assertEquals(List.of(), reportedDeaths());
    }

    @Test
    void reportsItsOwnDeathOnceAndFallsSilent() {
        join();
        PendingRequests.Pending open = submit(Duration.ofMinutes(1));
        assertEquals(1, requestsTo(A).size());

        agent.tell(new ToAgent.DeclaredDead(SELF, "it was silent"));
        agent.tell(new ToAgent.DeclaredDead(SELF, "it was silent"));
        PendingRequests.Pending later = submit(Duration.ofMinutes(1));
        pass(HEARTBEAT);

        assertEquals(List.of(), sentTo(A));
        assertEquals(List.of("it was silent"), reportedDeaths());
        assertEquals(ErrorCode.SESSION_CLOSED, failureOf(open));
        assertEquals(ErrorCode.SESSION_CLOSED, failureOf(later));
    }

    /** Lets A accept the node in term 1. */
    private void join() {
        agent.tell(new ToAgent.Accepted(registration.request(), CLUSTER, SELF, lead(A, 1)));
        assertTrue(sentTo(A).getLast() instanceof ToLeader.Heartbeat);
    }

    private static ToAgent.Lead lead(String contact, long term) {
        return new ToAgent.Lead(contact, term, List.of(A, B));
    }

    private PendingRequests.Pending submit(Duration limit) {
        var request = new PendingRequests.Pending(
                UUID.randomUUID(),
                new ToLeader.Ask.ListJobs(),
                new CompletableFuture<>(),
                KIT.nanos(),
                limit.toNanos());
        agent.tell(new AgentCommand.Submit(request));
        return request;
    }

    private static ErrorCode failureOf(PendingRequests.Pending request) {
        return assertInstanceOf(MobulaException.class, request.answer().exceptionNow())
                .code();
    }

    private List<String> reportedDeaths() {
        var reported = new CompletableFuture<List<String>>();
        feed.run(() -> reported.complete(List.copyOf(deaths)));
        return reported.join();
    }

    private void pass(Duration time) {
        awaitIdle();
        KIT.pass(time);
    }

    /** Returns when the agent has handled all earlier messages. It passes this one on to the replica's agent. */
    private void awaitIdle() {
        agent.tell(new ToAgent.KeepLog());
        replica.expectMessage(new ToAgent.KeepLog());
    }

    private List<ToLeader> sentTo(String address) {
        awaitIdle();
        return KIT.takeSentTo(address).stream()
                .map(sent -> ((LeaderCommand.FromAgent) sent).message())
                .toList();
    }

    private <M extends ToLeader> List<M> sentTo(String address, Class<M> type) {
        return sentTo(address).stream().filter(type::isInstance).map(type::cast).toList();
    }

    private List<UUID> requestsTo(String address) {
        return sentTo(address, ToLeader.Request.class).stream()
                .map(ToLeader.Request::request)
                .toList();
    }
}
