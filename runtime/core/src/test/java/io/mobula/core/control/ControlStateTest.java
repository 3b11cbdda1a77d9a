package io.mobula.core.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.ControlEvent.Settled;
import io.mobula.core.control.ControlEvent.Viewed;
import io.mobula.core.control.ControlState.ProcessStatus;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.Sample;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.PushId;
import io.mobula.core.message.Selector;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ControlStateTest {
    private static final ProcessId A1 = ProcessId.node(1, 1);
    private static final ProcessId A2 = ProcessId.node(1, 2);

    static ControlEntry.NodeJoined joining(String name, long request) {
        var node = new NodeDescription(name, "host", "127.0.0.1:1", "", Demand.NONE, 7);
        return new ControlEntry.NodeJoined(new UUID(0, request), node, NodeRole.WORKER, name + "#" + request);
    }

    static ControlEntry.JobStarted job(long request) {
        return new ControlEntry.JobStarted(new UUID(1, request), new Job("job", A1, List.of()));
    }

    private static ControlState after(ControlEntry... entries) {
        ControlState state = ControlState.EMPTY;
        for (ControlEntry entry : entries) state = state.apply(entry).state();
        state.validate();
        return state;
    }

    @Test
    void keepsTheFirstClusterId() {
        var first = new ControlEntry.ClusterCreated(new UUID(1, 1));
        assertEquals(
                Optional.of(new UUID(1, 1)),
                after(first, new ControlEntry.ClusterCreated(new UUID(2, 2))).cluster());
    }

    @Test
    void givesANameItsNumberForEverAndEachLifeTheNextIncarnation() {
        var state = after(joining("a", 1), joining("b", 2), new ControlEntry.NodeDown(A1, Cause.LEFT, ""));
        assertEquals(Optional.of(A2), state.apply(joining("a", 3)).answer().process());
    }

    @Test
    void aNodeIsDrainedAsLongAsItLivesOrUntilThatIsUndone() {
        var draining = new Draining(A1, Draining.Aim.RESTART, 1_000);
        var drained = after(joining("a", 1), joining("b", 2), new ControlEntry.NodeDraining(draining));
        assertEquals(List.of(draining), drained.published().view().draining());
        assertFalse(drained.clusterInfo().takesNew(A1));
        assertEquals(
                drained,
                drained.apply(new ControlEntry.NodeDraining(draining)).state(),
                "a second time changes nothing");
        var undone = drained.apply(new ControlEntry.NodeUndrained(A1)).state();
        assertTrue(undone.clusterInfo().takesNew(A1));
        var back = drained.apply(joining("a", 3)).state();
        back.validate();
        assertEquals(List.of(), back.published().view().draining());
        assertTrue(back.clusterInfo().takesNew(A2));
    }

    @Test
    void anActorsDeathMentionsTheNameOfItsNode() {
        var creation = new DirectoryRequest.CreateActor(Sample.Spec.of(1).spec(), Sample.FACTORY);
        var dead = after(
                joining("right", 1),
                job(1),
                new ControlEntry.Directed(List.of(
                        new DirectoryEntry.Asked(creation), new DirectoryEntry.ActorPlaced(Sample.actor(1), 1, A1))),
                new ControlEntry.NodeDown(A1, Cause.UNREACHABLE, "it was silent"));
        var record = dead.directory().view().actor(Sample.actor(1)).orElseThrow();
        assertTrue(record.state().toString().contains("right (node-1.1) died: it was silent"), record.toString());
    }

    @Test
    void anEntryThatSaysNothingChangesNothing() {
        var before = after(joining("a", 1), new ControlEntry.NodeDown(A1, Cause.LEFT, ""));
        assertEquals(before, before.apply(ControlEntry.NOTHING).state());
        assertEquals(
                ControlState.EMPTY,
                ControlState.EMPTY.apply(ControlEntry.NOTHING).state());
    }

    @Test
    void aNodeThatComesBackKillsItsFormerLifeInTheSameEntry() {
        var before = after(joining("a", 1));
        var back = before.apply(joining("a", 2)).state();
        assertEquals(
                List.of(
                        new Died(1, A1, Cause.RESTARTED, "it came back as node-1.2"),
                        new Viewed(back.published().view()),
                        new ControlEvent.HeardUpTo(1)),
                eventsBetween(before, back));
        assertEquals(ProcessStatus.DEAD, back.status(A1));
    }

    @Test
    void answersARepeatedRequestTheSameAndDoesItOnce() {
        var once = after(joining("a", 1), job(1));
        assertSame(once, once.apply(job(1)).state());
        assertEquals(
                Optional.of(ProcessId.driver(1)), once.apply(job(1)).answer().process());
        assertSame(once, once.apply(joining("a", 1)).state());
        assertEquals(Optional.of(A1), once.apply(joining("a", 1)).answer().process());
    }

    @Test
    void aDriverOutlivesItsHome() {
        var state = after(joining("a", 1), job(1), new ControlEntry.NodeDown(A1, Cause.UNREACHABLE, ""));
        assertEquals(ProcessStatus.ALIVE, state.status(ProcessId.driver(1)));
    }

    static ControlEntry.ExecutorJoined executor(ProcessId job, ProcessId node, long request) {
        var host = new ClusterView.Node(node, "a", "host", "127.0.0.1:2", "", Demand.NONE, false, 8);
        return new ControlEntry.ExecutorJoined(new UUID(2, request), job, host);
    }

    private static ProcessId executor(int number) {
        return new ProcessId(ProcessId.Kind.NODE, 1, number, 1);
    }

    @Test
    void executorsAreNumberedOnceAndDieBeforeTheirNode() {
        ProcessId job = ProcessId.driver(1);
        var state = after(joining("a", 1), job(1), executor(job, A1, 1), executor(job, A1, 2));
        assertEquals(ProcessStatus.ALIVE, state.status(executor(1)));
        assertEquals(ProcessStatus.UNKNOWN, state.status(executor(3)));
        assertSame(state, state.apply(executor(job, A1, 2)).state(), "asked again");

        var ran = List.of(new PushId(job, 4, 1));
        var crashed = state.apply(
                        new ControlEntry.ExecutorDown(executor(1), Cause.CRASHED, "killed", ran, Optional.empty()))
                .state();
        crashed.validate();
        assertEquals(
                List.of(
                        new Died(1, executor(1), Cause.CRASHED, "killed", ran),
                        new Viewed(crashed.published().view()),
                        new ControlEvent.HeardUpTo(1)),
                eventsBetween(state, crashed));

        var down = crashed.apply(new ControlEntry.NodeDown(A1, Cause.UNREACHABLE, "silent"))
                .state();
        down.validate();
        assertEquals(
                List.of(executor(1), executor(2), A1),
                down.published().deaths().recent().stream().map(Died::process).toList());
        assertEquals(List.of(), down.published().view().executors());
    }

    @Test
    void anExecutorNeedsALivingNodeAndAJob() {
        var alone = after(joining("a", 1));
        assertSame(alone, alone.apply(executor(ProcessId.driver(1), A1, 1)).state());
        var homeless = after(joining("a", 1), job(1));
        assertSame(
                homeless, homeless.apply(executor(ProcessId.driver(1), A2, 1)).state());
    }

    @Test
    void aJobSeesNodesAsItsOwnExecutors() {
        var apart = new Demand(List.of(new Demand.Amount(ExecutorLabels.PER_JOB, Selector.PLENTY)));
        var shared = new ClusterView.Node(A1, "a", "h", "h:1", "", Demand.NONE, true, 1);
        ProcessId second = ProcessId.node(2, 1);
        var keeper = new ClusterView.Node(second, "b", "h", "h:2", "", apart, false, 2);
        ProcessId mine = new ProcessId(ProcessId.Kind.NODE, 2, 7, 1);
        var executor = new ClusterView.Executor(ProcessId.driver(5), keeper.as(mine));
        var view = new ClusterView(9, List.of(shared, keeper), List.of(), List.of(executor));
        assertEquals(
                List.of(A1, mine),
                view.of(ProcessId.driver(5)).nodes().stream()
                        .map(ClusterView.Node::process)
                        .toList());
        assertEquals(
                List.of(A1),
                view.of(ProcessId.driver(6)).nodes().stream()
                        .map(ClusterView.Node::process)
                        .toList(),
                "it has none on the other yet");
        assertEquals("b", view.nameOf(mine));
    }

    @Test
    void newWorkGoesToTheJobsLatestExecutorOnANode() {
        var apart = new Demand(List.of(new Demand.Amount(ExecutorLabels.PER_JOB, Selector.PLENTY)));
        var node = new ClusterView.Node(A1, "a", "h", "h:1", "", apart, true, 1);
        ProcessId old = new ProcessId(ProcessId.Kind.NODE, A1.number(), 7, 1);
        ProcessId late = new ProcessId(ProcessId.Kind.NODE, A1.number(), 8, 1);
        ProcessId job = ProcessId.driver(5);
        var view = new ClusterView(
                9,
                List.of(node),
                List.of(),
                List.of(new ClusterView.Executor(job, node.as(old)), new ClusterView.Executor(job, node.as(late))));
        assertEquals(
                List.of(late),
                view.of(job).nodes().stream().map(ClusterView.Node::process).toList());
        assertTrue(view.isReplaced(old));
        assertTrue(view.isLeaving(old));
        assertFalse(view.isLeaving(late));
        assertFalse(view.isReplaced(late));
        assertFalse(view.isReplaced(A1));
    }

    @Test
    void nobodyDiesTwice() {
        var down = new ControlEntry.NodeDown(A1, Cause.LEFT, "");
        var dead = after(joining("a", 1), down);
        assertSame(dead, dead.apply(down).state());
    }

    @Test
    void aProcessThatIsNotInTheLogIsUnknown() {
        var state = after(joining("a", 1));
        assertEquals(ProcessStatus.UNKNOWN, state.status(A2));
        assertEquals(ProcessStatus.UNKNOWN, state.status(ProcessId.node(2, 1)));
        assertEquals(ProcessStatus.UNKNOWN, state.status(ProcessId.driver(1)));
    }

    @Test
    void aSettlementIsVoidWhenAnotherDeathOrABirthCameBetween() {
        var state = after(joining("a", 1), job(1), new ControlEntry.DriverDown(ProcessId.driver(1), Cause.LEFT, ""));
        var decided = new ControlEntry.Settled(1, state.births());
        var born = state.apply(joining("b", 2)).state();
        var died = state.apply(new ControlEntry.NodeDown(A1, Cause.LEFT, "")).state();
        assertSame(born, born.apply(decided).state());
        assertSame(died, died.apply(decided).state());
        assertEquals(
                List.of(new Settled(1)),
                eventsBetween(state, state.apply(decided).state()));
    }

    private static List<ControlEvent> eventsBetween(ControlState before, ControlState after) {
        return after.published().eventsAfter(before.published());
    }
}
