package io.mobula.core.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.NodeUpdates.Delivery;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.Sample;
import io.mobula.core.id.ProcessId;
import io.mobula.core.object.References;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When the leader sends updates, and when a node confirms early. */
class NodeUpdatesTest {
    private static final ProcessId A = ProcessId.node(1, 1);
    private static final ProcessId B = ProcessId.node(2, 1);
    private static final ProcessId C = ProcessId.node(3, 1);
    private static final long SECOND = 1_000_000_000;

    private ControlState state = ControlState.EMPTY;
    private final NodeUpdates updates;

    /** Three nodes, and four drivers whose home is A. The budget is enough for one change in a second. */
    NodeUpdatesTest() {
        for (int i = 1; i <= 3; i++)
            state = state.apply(ControlStateTest.joining("n" + i, i)).state();
        for (int i = 1; i <= 4; i++)
            state = state.apply(ControlStateTest.job(i)).state();
        updates = new NodeUpdates(state, new NodeUpdates.Limits(UpdateLimit.MESSAGE, 8, 4), 0);
        for (ProcessId node : List.of(A, B, C))
            updates.heartbeat(node, state.published().progress(), FollowReport.NOTHING, List.of());
        updates.heartbeat(
                A,
                state.published().progress(),
                FollowReport.NOTHING,
                state.jobs().keySet());
    }

    private List<ProcessId> told(ControlEntry entry, long nowNanos) {
        state = state.apply(entry).state();
        return updates.applied(state, nowNanos).stream().map(Delivery::node).toList();
    }

    private static ControlEntry end(int driver) {
        return new ControlEntry.DriverDown(ProcessId.driver(driver), Cause.LEFT, "");
    }

    @Test
    void beyondTheBudgetOnlyTheNodesConcernedHearAtOnce() {
        assertEquals(List.of(A, B, C), told(end(1), 0));
        Progress afterFirst = state.published().progress();
        assertEquals(List.of(A), told(end(2), 0));
        assertEquals(List.of(A, C), told(ControlStateTest.executor(ProcessId.driver(3), C, 9), 0));

        StateUpdate answer = updates.heartbeat(B, afterFirst, FollowReport.NOTHING, List.of())
                .getFirst()
                .update();
        assertEquals(1, answer.deaths().size());
        assertEquals(Optional.empty(), answer.view(), "the nodes are the same");
        assertEquals(1, answer.jobs().getFirst().executors().added().size());
        assertEquals(List.of(A, B, C), told(end(4), SECOND));
    }

    @Test
    void theLeaderKnowsTheLatestHomeOfALivingDriver() {
        ProcessId driver = ProcessId.driver(1);
        assertEquals(Optional.of(A), updates.homeOf(driver));

        updates.heartbeat(C, state.published().progress(), FollowReport.NOTHING, List.of(driver));
        assertEquals(Optional.of(C), updates.homeOf(driver));

        told(end(1), 0);
        assertEquals(Optional.empty(), updates.homeOf(driver));
    }

    @Test
    void anIdThatTheLogHasNeverGivenGetsNoAnswer() {
        List<ProcessId> ids = List.of(ProcessId.driver(0), ProcessId.driver(99));
        var report = new FollowReport(Map.of(), ids, true, false);

        for (Delivery one : updates.heartbeat(B, state.published().progress(), report, List.of()))
            assertTrue(Collections.disjoint(ids, one.update().selection().followed()));
    }

    @Test
    void allHearOfADrainAndOfANodesDeathAtOnce() {
        told(end(1), 0);
        assertEquals(List.of(A, B, C), told(new ControlEntry.NodeDraining(new Draining(C, Draining.Aim.LEAVE, 1)), 0));
        assertEquals(List.of(A, B), told(new ControlEntry.NodeDown(C, Cause.LEFT, ""), 0));
    }

    /** Jobs whose drivers have ended count too, so the cluster is large although only one driver lives. */
    @Test
    void aNodeIsNotToldOfTheDetachedActorsOfOthers() {
        told(ControlStateTest.job(5), 0);
        for (int i = 1; i <= 4; i++) {
            ProcessId job = ProcessId.driver(i);
            var spec = Sample.Spec.of(i)
                    .of(job)
                    .by(job)
                    .named("a" + i)
                    .asDetached()
                    .spec();
            var create = new DirectoryEntry.Asked(new DirectoryRequest.CreateActor(spec, Sample.FACTORY));
            told(new ControlEntry.Directed(List.of(create)), 0);
            told(end(i), 0);
        }
        assertEquals(0, jobsForUnusedNode());
    }

    private int jobsForUnusedNode() {
        return updates.heartbeat(C, state.published().progress(), FollowReport.NOTHING, List.of())
                .getFirst()
                .update()
                .jobs()
                .size();
    }

    @Test
    void aNewNodeGetsAViewOfAnySizeInParts() {
        for (int i = 0; i < 300; i++)
            state = state.apply(ControlStateTest.joining("m" + i, 100 + i)).state();
        var small = new NodeUpdates(state, new NodeUpdates.Limits(new UpdateLimit(2_000), 8, 4), 0);
        PublishedState known = PublishedState.NOTHING;
        for (Delivery part : small.heartbeat(C, Progress.NONE, FollowReport.NOTHING, List.of())) {
            assertEquals(ClusterView.EMPTY, known.view(), "no listener sees a part of a view");
            assertTrue(part.update().view().orElseThrow().added().size() < 30);
            known = known.learn(part.update());
        }
        assertEquals(303, known.view().processes().size());
        assertEquals(state.published().view(), known.view());
    }

    @Test
    void aNodeConfirmsADeathOnceForAllItsProcessesAndEarlyOnlyIfAsked() {
        var node = new NodeConfirmations();
        ProcessId driver = ProcessId.driver(4);
        node.add(A);
        node.add(driver);
        told(end(1), 0);
        node.learned(state.published(), true);
        node.confirmed(A, 1);
        assertFalse(node.isDue());
        node.confirmed(driver, 1);
        assertTrue(node.isDue());
        node.report();
        assertFalse(node.isDue());

        told(end(2), 0);
        node.learned(state.published(), false);
        for (ProcessId process : List.of(A, driver, ProcessId.driver(2))) node.confirmed(process, 2);
        assertFalse(node.isDue());
        assertFalse(node.report().containsKey(ProcessId.driver(2)), "it is dead");
        node.confirmed(driver, References.ALL_DEATHS);
        assertTrue(node.isDue(), "the leader needs this before the driver's end");
    }
}
