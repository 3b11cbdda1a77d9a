package io.mobula.core.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Message;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Precedence;
import io.mobula.core.message.WaitReason;
import io.mobula.core.message.Work;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.RepeatState;
import io.mobula.core.owner.Shape;
import io.mobula.core.owner.TaskOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests how a caller orders, sends and repeats actor calls (CALL-1, CALL-4, CALL-6). */
class ActorCallsTest {
    private record EmptyWork() implements Work {
        @Override
        public long sizeBytes() {
            return 0;
        }
    }

    private static final ProcessId SELF = ProcessId.driver(1);
    private static final ProcessId ONE = ProcessId.node(1, 1);
    private static final ProcessId TWO = ProcessId.node(2, 1);
    private static final ActorId ACTOR = new ActorId(1, 1);
    private static final Shape LANE = new Shape(4, Demand.NONE, new Shape.ActorLane(ACTOR, "reads"));

    private final List<String> orders = new ArrayList<>();
    private final ActorCalls calls = new ActorCalls(new RecordingEffects());
    private final Map<Long, OwnedTask> tasks = new TreeMap<>();
    private long version;

    private final class RecordingEffects implements CallEffects, CallShell {
        @Override
        public CallShell shell() {
            return this;
        }

        @Override
        public void send(ProcessId host, Message message) {
            var bind = (Message.Bind) message;
            orders.add("bind " + bind.lane() + " " + bind.shape() + " life " + bind.epoch() + " at " + host);
        }

        @Override
        public void assign(OwnedTask task, ProcessId host) {
            orders.add("assign " + task.turn + " to " + host);
        }

        @Override
        public void giveUp(OwnedTask task, Failure failure) {
            orders.add(
                    switch (failure) {
                        case Failure.ActorDied died ->
                            "died " + task.turn + " " + died.cause() + (died.mayHaveRun() ? " may have run" : "");
                        case Failure.ActorUnavailable unavailable ->
                            "unavailable " + task.turn + " last " + unavailable.last();
                        default -> throw new AssertionError(failure);
                    });
        }

        @Override
        public void recheckLater(ActorId actor, int bounces) {
            orders.add("recheck " + bounces);
        }

        @Override
        public void recheckAfterStart(ActorId actor) {
            orders.add("recheck after start");
        }

        @Override
        public void lookUp(ActorId actor) {
            orders.add("look up");
        }
    }

    private OwnedTask call(long turn) {
        return tasks.computeIfAbsent(turn, _ -> {
            var options = new TaskOptions("c", LANE, 0, RetryRule.NONE, Precedence.NORMAL, Lifetime.JOB);
            return new OwnedTask(
                    SELF,
                    turn,
                    TaskId.root(SELF).child(turn, 0),
                    SELF,
                    options,
                    new EmptyWork(),
                    List.of(),
                    List.of(),
                    new Outcome[0],
                    Long.MAX_VALUE,
                    turn,
                    "");
        });
    }

    private void queued(long... turns) {
        for (long turn : turns) calls.handle(new CallEvent.Queued(call(turn), RepeatState.NOT_RUN));
    }

    private void back(long turn, RepeatState repeat) {
        calls.handle(new CallEvent.Queued(call(turn), repeat));
    }

    private void bounced(long turn) {
        calls.handle(new CallEvent.Bounced(call(turn)));
        back(turn, RepeatState.NOT_RUN);
    }

    private void answered(long turn) {
        calls.handle(new CallEvent.Answered(call(turn)));
    }

    private void learned(int epoch, ActorRecord.State state) {
        calls.handle(new CallEvent.Learned(record(++version, epoch, state)));
    }

    /** Uses {@link #ACTOR} as a route, with another actor for each hop. */
    private void routed(long hop, long version, int epoch, ProcessId host) {
        var alive = new ActorRecord.Alive(host);
        ActorSpec spec = record(version, epoch, alive).spec().as(new ActorId(2, hop), "");
        calls.handle(new CallEvent.Routed(ACTOR, hop, new ActorRecord(spec, version, epoch, alive)));
    }

    private static ActorRecord record(long version, int epoch, ActorRecord.State state) {
        var policy = new ActorSpec.Policy(3, 0, Integer.MAX_VALUE, false, 0);
        var lanes = List.of(new ActorSpec.Lane("", 1), new ActorSpec.Lane("reads", 2));
        var spec = new ActorSpec(
                ACTOR, SELF, SELF, Optional.empty(), "default", "", "A", Demand.NONE, Optional.empty(), lanes, policy);
        return new ActorRecord(spec, version, epoch, state);
    }

    private static ActorRecord.Dead dead(ActorEnd cause) {
        return new ActorRecord.Dead(cause, "it is over", Opaque.EMPTY);
    }

    private void expect(String... expected) {
        assertEquals(List.of(expected), orders);
        orders.clear();
    }

    /** Calls 1 and 2 are at node 1. */
    private void twoAreSent() {
        learned(1, new ActorRecord.Alive(ONE));
        queued(1, 2);
        orders.clear();
    }

    @Test
    void callsAreBoundOnceAndSentInOrder() {
        queued(1);
        expect("look up");
        learned(1, new ActorRecord.Placed(ONE));
        expect("bind reads 4 life 1 at node-1.1", "assign 1 to node-1.1");
        queued(2);
        expect("assign 2 to node-1.1");
        learned(1, new ActorRecord.Alive(ONE));
        queued(3);
        expect("assign 3 to node-1.1");
    }

    @Test
    void aCallWhoseDependenciesAreNotThereHoldsBackTheLaterOnes() {
        learned(1, new ActorRecord.Alive(ONE));
        queued(2, 3);
        expect();
        queued(1);
        expect(
                "bind reads 4 life 1 at node-1.1",
                "assign 1 to node-1.1",
                "assign 2 to node-1.1",
                "assign 3 to node-1.1");
    }

    @Test
    void aWithdrawnCallsTurnIsPassedOver() {
        learned(1, new ActorRecord.Alive(ONE));
        queued(2);
        calls.handle(new CallEvent.Withdrawn(call(1)));
        expect("bind reads 4 life 1 at node-1.1", "assign 2 to node-1.1");
    }

    @Test
    void repeatableCallsAreResentFirstAndInOrderAfterADeath() {
        twoAreSent();
        calls.handle(new CallEvent.ProcessDied(ONE));
        queued(3);
        back(2, RepeatState.REPEATABLE);
        expect();
        learned(2, new ActorRecord.Placed(TWO));
        expect(); // the first has not come back
        back(1, RepeatState.REPEATABLE);
        expect(
                "bind reads 4 life 2 at node-2.1",
                "assign 1 to node-2.1",
                "assign 2 to node-2.1",
                "assign 3 to node-2.1");
    }

    @Test
    void anUnrepeatableCallFailsAsUnavailableOnceTheRestartIsKnown() {
        twoAreSent();
        calls.handle(new CallEvent.ProcessDied(ONE));
        back(1, new RepeatState.NotRepeatable(ONE));
        back(2, RepeatState.REPEATABLE);
        expect();
        learned(2, new ActorRecord.Waiting(WaitReason.other("no room")));
        expect("unavailable 1 last node-1.1");
        learned(2, new ActorRecord.Placed(TWO));
        expect("bind reads 4 life 2 at node-2.1", "assign 2 to node-2.1");
    }

    @Test
    void waitingCallsFailWhenTheActorEnds() {
        twoAreSent();
        queued(4); // 3 waits for a dependency
        calls.handle(new CallEvent.ProcessDied(ONE));
        back(1, new RepeatState.NotRepeatable(ONE));
        learned(1, dead(ActorEnd.NODE_DIED));
        expect("died 1 NODE_DIED may have run", "died 4 NODE_DIED");
        back(2, new RepeatState.NotRepeatable(ONE));
        expect("died 2 NODE_DIED may have run");
        queued(3);
        expect("died 3 NODE_DIED");
        queued(5);
        expect("died 5 NODE_DIED");
    }

    @Test
    void theHostOfAStoppedActorStillAnswersItsCalls() {
        twoAreSent();
        learned(1, dead(ActorEnd.STOPPED));
        expect();
        answered(1);
        bounced(2);
        expect("died 2 STOPPED");
    }

    @Test
    void aKilledActorsCallsFailAtOnce() {
        twoAreSent();
        learned(1, dead(ActorEnd.KILLED));
        expect("died 1 KILLED may have run", "died 2 KILLED may have run");
    }

    @Test
    void bouncedCallsGoAgainInOrderAfterAPause() {
        twoAreSent();
        bounced(2);
        queued(3);
        bounced(1);
        expect("recheck 1");
        calls.handle(new CallEvent.RecheckDue(ACTOR));
        expect(
                "bind reads 4 life 1 at node-1.1",
                "assign 1 to node-1.1",
                "assign 2 to node-1.1",
                "assign 3 to node-1.1");
        bounced(1);
        expect("recheck 2"); // the pause grows
        learned(2, new ActorRecord.Placed(TWO));
        expect();
        bounced(2);
        bounced(3);
        expect(
                "bind reads 4 life 2 at node-2.1",
                "assign 1 to node-2.1",
                "assign 2 to node-2.1",
                "assign 3 to node-2.1");
    }

    @Test
    void nothingIsSentToADeadProcess() {
        calls.handle(new CallEvent.ProcessDied(ONE));
        learned(1, new ActorRecord.Placed(ONE));
        queued(1);
        expect();
    }

    @Test
    void olderNewsIsNone() {
        learned(1, new ActorRecord.Alive(ONE));
        ActorRecord old = record(version, 1, new ActorRecord.Waiting(WaitReason.other("old")));
        learned(2, new ActorRecord.Alive(TWO));
        calls.handle(new CallEvent.Learned(old));
        queued(1);
        expect("bind reads 4 life 2 at node-2.1", "assign 1 to node-2.1");
    }

    @Test
    void theCallsOfARouteGoToTheSuccessorInOrderWhenAllHaveReturned() {
        routed(1, 1, 3, ONE);
        queued(1, 2);
        orders.clear();
        calls.handle(new CallEvent.LifeEnded(call(2)));
        back(2, RepeatState.REPEATABLE);
        routed(2, 2, 1, TWO);
        queued(3);
        expect();
        bounced(1);
        expect(
                "bind reads 4 life 1 at node-2.1",
                "assign 1 to node-2.1",
                "assign 2 to node-2.1",
                "assign 3 to node-2.1");
    }

    @Test
    void aSuccessorOnTheSameHostAndWithTheSameEpochIsBoundAnew() {
        routed(1, 1, 1, ONE);
        queued(1);
        answered(1);
        orders.clear();
        routed(2, 2, 1, ONE);
        queued(2);
        expect("bind reads 4 life 1 at node-1.1", "assign 2 to node-1.1");
    }

    @Test
    void aRouteReachesASuccessorThatStartedBeforeTheLastMoveOfItsPredecessor() {
        routed(1, 9, 2, ONE);
        routed(2, 5, 1, TWO);
        queued(1);
        expect("bind reads 4 life 1 at node-2.1", "assign 1 to node-2.1");
    }

    @Test
    void lateNewsOfAPredecessorDoesNotLeadARouteBack() {
        routed(1, 1, 1, ONE);
        routed(2, 5, 1, TWO);
        routed(1, 9, 2, ONE);
        queued(1);
        expect("bind reads 4 life 1 at node-2.1", "assign 1 to node-2.1");
    }

    @Test
    void aRouteThatHasEndedStaysSo() {
        routed(1, 1, 1, ONE);
        version = 9;
        learned(1, dead(ActorEnd.STOPPED));
        routed(2, 20, 1, TWO);
        queued(1);
        expect("died 1 STOPPED");
    }

    @Test
    void anActorTheDirectoryHasForgottenIsDead() {
        queued(1);
        calls.handle(new CallEvent.Forgotten(ACTOR));
        expect("look up", "died 1 FORGOTTEN");
    }

    @Test
    void noMoreThanAWindowIsUnderWay() {
        learned(1, new ActorRecord.Alive(ONE));
        for (long turn = 1; turn <= 1_100; turn++) queued(turn);
        assertEquals(1 + 1_024, orders.size());
        orders.clear();
        answered(1);
        expect("assign 1025 to node-1.1");
    }

    private void othersAre(ActorRecord.State state) {
        ActorSpec like = record(0, 1, state).spec();
        for (int i = 0; i < ActorCalls.FEW_STARTING; i++) {
            var spec = new ActorSpec(
                    new ActorId(2, i),
                    SELF,
                    SELF,
                    Optional.empty(),
                    "default",
                    "",
                    "A",
                    Demand.NONE,
                    Optional.empty(),
                    like.lanes(),
                    like.policy());
            calls.handle(new CallEvent.Learned(new ActorRecord(spec, ++version, 1, state)));
        }
    }

    @Test
    void whileManyActorsStartACallWaitsForTheStartOfItsActor() {
        othersAre(new ActorRecord.Placed(ONE));
        queued(1);
        learned(1, new ActorRecord.Placed(ONE));
        queued(2);
        expect("look up", "recheck after start");
        learned(1, new ActorRecord.Alive(ONE));
        expect("bind reads 4 life 1 at node-1.1", "assign 1 to node-1.1", "assign 2 to node-1.1");
    }

    @Test
    void aCallDoesNotDependOnTheNewsOfTheStart() {
        othersAre(new ActorRecord.Placed(ONE));
        queued(1);
        learned(1, new ActorRecord.Placed(ONE));
        orders.clear();
        calls.handle(new CallEvent.RecheckDue(ACTOR));
        expect("bind reads 4 life 1 at node-1.1", "assign 1 to node-1.1");
        bounced(1);
        expect("recheck after start");
    }

    @Test
    void actorsThatHaveStartedHoldNoCallBack() {
        othersAre(new ActorRecord.Placed(ONE));
        othersAre(new ActorRecord.Alive(ONE));
        queued(1);
        learned(1, new ActorRecord.Placed(ONE));
        expect("look up", "bind reads 4 life 1 at node-1.1", "assign 1 to node-1.1");
    }
}
