package io.mobula.core.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.id.RefKey;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Message;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the order of calls, restarts, and the resources of actors and bundles at a host (CALL-1, CALL-2, CALL-7,
 * RES-1).
 */
class HostedActorsTest extends HostedActorsFixture {
    @Test
    void callsWaitUntilTheActorIsMade() {
        assign(1, cpus(1));
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1, 2);
        expect("make 1");
        host.handle(new HostEvent.ActorMade(made.getFirst()));
        expect("tell started 1", "start 1");
        ends(1);
        expect("result 1 value", "start 2");
    }

    @Test
    void aRestartableActorEndsWithItsRunningCallsWhenItsNodeIsDrained() {
        HostedActor actor = alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1, 2);
        expect("start 1");
        host.handle(new HostEvent.DrainStarted());
        expect("refuse 2 NOT_HERE");
        assertEquals(List.of(ACTOR), remains().actors());
        ends(1);
        expect("result 1 value", "tell MOVED 1", "drop 1");
        assertEquals(List.of(), remains().actors());
        assertEquals(1, actor.epoch);
    }

    @Test
    void anExitWhileItsNodeIsDrainedIsTheEnd() {
        HostedActor actor = alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1);
        host.handle(new HostEvent.DrainStarted());
        host.handle(new HostEvent.ActorExits(actor));
        orders.clear();
        ends(1);
        expect("result 1 value", "tell STOPPED 1", "drop 1");
    }

    @Test
    void anActorThatAsksToMoveEndsWithItsRunningCalls() {
        HostedActor actor = alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1, 2);
        expect("start 1");
        host.handle(new HostEvent.ActorMoves(actor));
        call(CALLER, 1, 3);
        expect("refuse 2 NOT_HERE", "refuse 3 NOT_HERE");
        ends(1);
        expect("result 1 value", "tell MOVED 1", "drop 1");
    }

    @Test
    void anActorThatExitsCannotMoveInstead() {
        HostedActor actor = alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1);
        host.handle(new HostEvent.ActorExits(actor));
        host.handle(new HostEvent.ActorMoves(actor));
        orders.clear();
        ends(1);
        expect("result 1 value", "tell STOPPED 1", "drop 1");
    }

    @Test
    void aMovingActorThatIsLostDoesNotWaitForItsCalls() {
        HostedActor actor = alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1);
        host.handle(new HostEvent.ActorMoves(actor));
        orders.clear();
        host.handle(new HostEvent.ActorLost(actor, "a call kept it from moving"));
        expect("tell NODE_DIED 1");
        ends(1);
        expect("result 1 value", "drop 1");
    }

    @Test
    void anIdleRestartableActorEndsAtOnceWhenItsNodeIsDrained() {
        alive(1);
        host.handle(new HostEvent.DrainStarted());
        expect("tell MOVED 1", "drop 1");
    }

    @Test
    void anActorWithoutARestartStaysAtADrainedNodeAndWorks() {
        alive(4);
        bind(CALLER, 1, 4, "");
        host.handle(new HostEvent.DrainStarted());
        call(CALLER, 1, 1);
        expect("start 1");
        assertEquals(List.of(ACTOR), remains().actors());
    }

    @Test
    void anActorAssignedToADrainedNodeGoesElsewhereWhenItIsMade() {
        host.handle(new HostEvent.DrainStarted());
        assign(1, cpus(1));
        expect("make 1");
        host.handle(new HostEvent.ActorMade(made.getFirst()));
        expect("tell started 1", "tell MOVED 1", "drop 1");
    }

    @Test
    void aCallThatDoesNotEndHoldsNoDrainedNode() {
        alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1);
        host.handle(new HostEvent.DrainStarted());
        assertFalse(remains().isNothing(), "it runs");
        host.handle(new HostEvent.BodyOverdue(started.get(1L)));
        assertTrue(remains().isNothing(), "the actor starts anew elsewhere when the node has ended");
        assertEquals(List.of("start 1"), orders, "not before: its object is still in use");
        ends(1);
        expect("start 1", "result 1 value", "tell MOVED 1", "drop 1");
    }

    @Test
    void anActorThatCannotStartAnewHoldsANodeUnlessItIsStuckItself() {
        alive(4);
        bind(CALLER, 1, 4, "reads");
        call(CALLER, 1, 1, 2);
        host.handle(new HostEvent.DrainStarted());
        assertEquals(List.of(ACTOR), remains().irreplaceable());
        host.handle(new HostEvent.BodyOverdue(started.get(1L)));
        assertEquals(List.of(), remains().irreplaceable());
        assertEquals(List.of(ACTOR), remains().actors(), "what else it does has all the time that the node has");
        ends(1);
        assertEquals(List.of(ACTOR), remains().irreplaceable(), "it has ended after all");
    }

    @Test
    void aStuckCallEndsWithItsActor() {
        alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1);
        orders.clear();
        host.handle(new HostEvent.BodyOverdue(started.get(1L)));
        host.handle(withdrawn(2));
        expect("interrupt 1");
        host.handle(new HostEvent.BodyOverdue(started.get(1L)));
        expect("result 1 ActorUnavailable", "drop 1");
    }

    private HostDrainBlockers remains() {
        var answer = new ArrayList<HostDrainBlockers>();
        host.handle(new HostEvent.DrainBlockersAsked(answer::add));
        return answer.getFirst();
    }

    @Test
    void aLaneRunsCallsUpToItsLimit() {
        alive(1);
        bind(CALLER, 1, 1, "");
        bind(CALLER, 2, 1, "reads");
        call(CALLER, 2, 1, 2, 3);
        call(CALLER, 1, 4, 5);
        expect("start 1", "start 2", "start 4");
        ends(2);
        expect("result 2 value", "start 3");
    }

    @Test
    void aCallDoesNotOvertakeItsCallersEarlierOneWhoseArgumentsAreOnTheirWay() {
        alive(1);
        bind(CALLER, 1, 1, "");
        bind(OTHER, 1, 1, "");
        callWithStored(1, 1);
        call(CALLER, 1, 2);
        expect();
        call(OTHER, 1, 3);
        expect("start 3"); // a call of another caller may overtake it
        host.handle(new HostEvent.ArgumentsReady(fetching.get(1L)));
        ends(3);
        expect("result 3 value", "start 1");
        ends(1);
        expect("result 1 value", "start 2");
    }

    @Test
    void aCallWithoutItsArgumentsFailsAndTheNextRuns() {
        alive(1);
        bind(CALLER, 1, 1, "");
        callWithStored(1, 1);
        call(CALLER, 1, 2);
        var lost = new Failure.CopyLost(
                new RefKey(new io.mobula.api.ObjectId(1, 1), CALLER, 99), OTHER, Failure.CopyLost.Why.UNREACHABLE);
        host.handle(new HostEvent.ArgumentsFailed(fetching.get(1L), lost));
        expect("start 2", "result 1 CopyLost");
    }

    /** A call that was returned to its caller would lose its place in the order. */
    @Test
    void aCallWhoseArgumentsAreNotWhereTheyShouldBeFailsToo() {
        alive(1);
        bind(CALLER, 1, 1, "");
        callWithStored(1, 1);
        HostedTask call = fetching.get(1L);
        host.handle(new HostEvent.ArgumentsMissed(call, call.push.dependencies()));
        expect("result 1 CopyLost");
    }

    @Test
    void callersTakeTurns() {
        alive(1);
        bind(CALLER, 1, 1, "");
        bind(OTHER, 1, 1, "");
        call(CALLER, 1, 1, 2, 3);
        call(OTHER, 1, 11);
        expect("start 1");
        ends(1);
        ends(2);
        expect("result 1 value", "start 2", "result 2 value", "start 11");
    }

    @Test
    void anAsyncCallLetsItsLaneGoOnAndEndsWithItsStage() {
        alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1, 2);
        host.handle(new HostEvent.StageReturned(started.get(1L)));
        expect("start 1", "start 2");
        ends(2);
        ends(1);
        expect("result 2 value", "result 1 value");
    }

    @Test
    void aCallForAnotherLifeIsRefused() {
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1);
        expect("refuse 1 NOT_HERE");
        alive(2);
        call(CALLER, 1, 2); // bound before it was here
        expect("refuse 2 NOT_HERE");
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 3);
        expect("refuse 3 NOT_HERE");
        bind(CALLER, 1, 2, "");
        call(CALLER, 1, 4);
        expect("start 4");
    }

    @Test
    void aWithdrawnLifeReturnsWaitingCallsAndInterruptsRunningOnes() {
        alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1, 2);
        orders.clear();
        host.handle(withdrawn(Integer.MAX_VALUE));
        expect("refuse 2 NOT_HERE", "interrupt 1");
        host.handle(new HostEvent.BodyEnded(started.get(1L), new Outcome.Failed(new Failure.Cancelled()), 1));
        expect("result 1 ActorUnavailable", "drop 1");
    }

    @Test
    void anExitEndsWithTheRunningCallAndTheDirectoryIsTold() {
        HostedActor actor = alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1, 2);
        orders.clear();
        host.handle(new HostEvent.ActorExits(actor));
        expect("refuse 2 NOT_HERE");
        call(CALLER, 1, 3);
        expect("refuse 3 NOT_HERE");
        ends(1);
        expect("result 1 value", "tell STOPPED 1", "drop 1");
        host.handle(new HostEvent.ActorAssigned(actor.spec, 1)); // the directory has not heard yet
        expect();
        host.handle(withdrawn(Integer.MAX_VALUE));
        expect();
    }

    @Test
    void anExitBetweenCallsEndsTheActorAtOnce() {
        host.handle(new HostEvent.ActorExits(alive(1)));
        expect("tell STOPPED 1", "drop 1");
    }

    @Test
    void aFactoryThatFailsBouncesTheCallsAndGivesBackWhatItTook() {
        assign(1, cpus(2));
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1);
        host.handle(new HostEvent.ActorFailed(made.getFirst(), ActorEnd.CREATION_FAILED, "it threw", Opaque.EMPTY));
        expect("make 1", "refuse 1 NOT_HERE", "tell CREATION_FAILED 1", "drop 1");
        host.handle(withdrawn(Integer.MAX_VALUE));
        task(50);
        expect("start 50");
    }

    @Test
    void aLifeWithdrawnDuringCreationIsDroppedAfterwards() {
        assign(1, cpus(1));
        host.handle(withdrawn(2));
        expect("make 1");
        host.handle(new HostEvent.ActorMade(made.getFirst()));
        expect("drop 1");
    }

    @Test
    void anActorMayRestartOnTheSameHost() {
        HostedActor first = alive(1);
        bind(CALLER, 1, 1, "");
        call(CALLER, 1, 1);
        orders.clear();
        assign(2, cpus(1));
        expect("interrupt 1", "make 2");
        ends(1);
        expect("result 1 value", "drop 1");
        host.handle(new HostEvent.ActorMade(first)); // told twice
        host.handle(new HostEvent.ActorMade(made.getLast()));
        expect("tell started 2");
    }

    private void task(long number) {
        host.handle(new HostEvent.Declared(CALLER, new Message.Declare(TASKS, cpus(1), Optional.empty())));
        call(CALLER, TASKS, number);
    }

    @Test
    void anActorWaitsForItsResourcesBeforeTasksThatComeLater() {
        task(1);
        task(2);
        assign(1, cpus(2));
        task(3);
        expect("start 1", "start 2");
        ends(1);
        expect("result 1 value");
        ends(2);
        expect("result 2 value", "make 1", "refuse 3 NO_CREDIT"); // it may run elsewhere
        host.handle(withdrawn(2));
        host.handle(new HostEvent.ActorMade(made.getFirst()));
        task(4);
        expect("drop 1", "start 4");
    }

    @Test
    void aTaskThatNeedsNothingTheWaitingActorLacksStarts() {
        task(1);
        assign(1, cpus(2));
        host.handle(new HostEvent.Declared(CALLER, new Message.Declare(8, Demand.NONE, Optional.empty())));
        call(CALLER, 8, 2);
        expect("start 1", "start 2");
    }

    private void inBundle(long task) {
        host.handle(new HostEvent.Declared(CALLER, new Message.Declare(5, cpus(1), Optional.of(BUNDLE))));
        call(CALLER, 5, task);
    }

    @Test
    void aBundleSetsResourcesAside() {
        host.handle(new HostEvent.BundleAssigned(BUNDLE, JOB, 1, cpus(1)));
        expect("tell reserved 1");
        inBundle(1);
        inBundle(2);
        task(3);
        task(4);
        expect("start 1", "start 3"); // one of the bundle's, one of the node's
        ends(1);
        expect("result 1 value", "start 2");
        host.handle(new HostEvent.BundleAssigned(BUNDLE, JOB, 2, cpus(1)));
        expect("tell reserved 2"); // it stays where it is
    }

    @Test
    void aBundleWaitsForRunningTasks() {
        task(1);
        task(2);
        host.handle(new HostEvent.BundleAssigned(BUNDLE, JOB, 1, cpus(2)));
        inBundle(3);
        expect("start 1", "start 2", "refuse 3 NOT_HERE");
        ends(1);
        ends(2);
        expect("result 1 value", "result 2 value", "tell reserved 1");
        inBundle(4);
        expect("start 4");
    }

    @Test
    void aRemovedGroupFailsItsTasksAndFreesItsResources() {
        host.handle(new HostEvent.BundleAssigned(BUNDLE, JOB, 1, cpus(2)));
        inBundle(1);
        inBundle(2);
        inBundle(3);
        task(9);
        orders.clear();
        host.handle(new HostEvent.GroupRemoved(BUNDLE.group()));
        expect("interrupt 1", "interrupt 2", "refuse 3 NOT_HERE");
        host.handle(new HostEvent.BodyEnded(started.get(1L), new Outcome.Failed(new Failure.Cancelled()), 1));
        expect("result 1 GroupGone");
        ends(2);
        expect("result 2 value");
        task(4);
        expect("start 4");
    }

    @Test
    void anActorInABundleUsesTheBundlesResources() {
        host.handle(new HostEvent.BundleAssigned(BUNDLE, JOB, 1, cpus(1)));
        host.handle(new HostEvent.ActorAssigned(spec(cpus(1), Optional.of(BUNDLE)), 1));
        inBundle(1);
        expect("tell reserved 1", "make 1");
        host.handle(new HostEvent.ActorMade(made.getFirst()));
        host.handle(withdrawn(Integer.MAX_VALUE));
        expect("tell started 1", "drop 1", "start 1");
    }

    @Test
    void aBundleWantedAgainBeforeItsLastTaskHasEndedIsReservedAnew() {
        host.handle(new HostEvent.BundleAssigned(BUNDLE, JOB, 1, cpus(1)));
        inBundle(1);
        host.handle(new HostEvent.BundleWithdrawn(BUNDLE, 2));
        host.handle(new HostEvent.BundleAssigned(BUNDLE, JOB, 3, cpus(1)));
        expect("tell reserved 1", "start 1", "interrupt 1");
        ends(1);
        expect("result 1 value", "tell reserved 3");
        inBundle(2);
        expect("start 2");
    }

    @Test
    void aDeadCallersCallsGoAndTheOthersRun() {
        alive(1);
        bind(CALLER, 1, 1, "");
        bind(OTHER, 1, 1, "");
        call(CALLER, 1, 1, 2);
        call(OTHER, 1, 3);
        orders.clear();
        host.handle(new HostEvent.OwnerDied(CALLER));
        expect("interrupt 1");
        ends(1);
        expect("start 3");
    }
}
