package io.mobula.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.control.DeathList;
import io.mobula.core.control.NodeUpdates;
import io.mobula.core.control.PublishedState;
import io.mobula.sim.scale.Costs;
import io.mobula.sim.scale.ScaleSimulation;
import io.mobula.sim.scale.ScaleSimulation.Event;
import io.mobula.sim.scale.ScaleSimulation.Report;
import io.mobula.sim.scale.ScaleSimulation.Size;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Limits the growth of costs by counts of messages and bytes. The clock stands still. */
class ScaleSimulationTest {
    private static final Size SMALL = new Size(6, 20);
    private static final Report FEW = run(SMALL);
    private static final Report MORE_NODES = run(new Size(36, 20));

    /** More drivers and executors than the budget, so that no change of theirs goes to all nodes at once. */
    private static final NodeUpdates.Limits MORE_DRIVERS_LIMITS =
            new NodeUpdates.Limits(PublishedState.UpdateLimit.MESSAGE, 1_000, 0);

    private static final Report MORE_DRIVERS = run(new Size(40, 700, MORE_DRIVERS_LIMITS));

    /** The deaths of a busy second there: 7 drivers with one or two executors each. */
    private static final int MOST_BUSY_DEATHS = 3 * 7;

    private static Report run(Size size) {
        return ScaleSimulation.run(size, 1, new EncodedSizes(), () -> 0);
    }

    private static Costs.Traffic ofUnusedNode(Report report, Event event) {
        return report.costs().get(event).bystander();
    }

    @Test
    void anEventCostsAnUnusedNodeAFewSmallMessagesAtAnySize() {
        for (Report report : List.of(FEW, MORE_NODES, MORE_DRIVERS))
            for (Event event : Event.values()) {
                if (event == Event.MANY_TASKS)
                    continue; // starts many executors, of which a small cluster tells every node
                Costs.Traffic traffic = ofUnusedNode(report, event);
                assertTrue(traffic.messages() <= 12 && traffic.bytes() < 3_000, event + ": " + traffic);
            }
    }

    @Test
    void inALargeClusterAnUnusedNodeHearsNothingOfTasksExecutorsAndActors() {
        for (Event event : List.of(
                Event.FIRST_TASK,
                Event.NEXT_TASK,
                Event.MANY_TASKS,
                Event.EXECUTOR_STARTS,
                Event.ACTOR_STARTS,
                Event.DETACHED_ACTOR_STARTS))
            assertEquals(new Costs.Traffic(0, 0), ofUnusedNode(MORE_DRIVERS, event), event.title());
        assertEquals(0, MORE_DRIVERS.bystanderRecords());
        assertTrue(FEW.costs().get(Event.DETACHED_ACTOR_STARTS).bystander().bytes() > 0, "a small cluster tells all");
    }

    @Test
    void theDeathsOfOthersCostAnUnusedNodeOnlyTheNumberOfTheLastOne() {
        for (Report report : List.of(MORE_DRIVERS, run(new Size(40, 2_100, MORE_DRIVERS_LIMITS)))) {
            double more = ofUnusedNode(report, Event.BUSY_SECOND).bytes()
                    - ofUnusedNode(report, Event.IDLE_SECOND).bytes();
            assertTrue(more <= 2 * 20, more + " bytes in two answers");
        }
    }

    @Test
    void theMessagesOfTasksDoNotDependOnTheSizeOfTheCluster() {
        for (Event event : List.of(Event.FIRST_TASK, Event.NEXT_TASK)) {
            Costs few = FEW.costs().get(event);
            for (Report report : List.of(MORE_NODES, MORE_DRIVERS)) {
                assertEquals(
                        few.tasks().messages(),
                        report.costs().get(event).tasks().messages(),
                        event.title());
                assertEquals(few.dials(), report.costs().get(event).dials(), event.title());
            }
        }
        assertEquals(2, FEW.costs().get(Event.FIRST_TASK).dials(), "one node and its executor");
        assertEquals(0, FEW.costs().get(Event.NEXT_TASK).leader().messages());
        assertEquals(
                MORE_NODES.costs().get(Event.MANY_TASKS).dials(),
                MORE_DRIVERS.costs().get(Event.MANY_TASKS).dials());
    }

    @Test
    void theStartOfADriverCostsAnUnusedNodeNothing() {
        for (Report report : List.of(FEW, MORE_NODES, MORE_DRIVERS))
            assertEquals(new Costs.Traffic(0, 0), ofUnusedNode(report, Event.DRIVER_STARTS));
    }

    @Test
    void inABusyLargeClusterAnUnusedNodeGetsOnlyTheAnswersToItsHeartbeats() {
        assertEquals(4, ofUnusedNode(MORE_DRIVERS, Event.IDLE_SECOND).messages());
        assertEquals(4, ofUnusedNode(MORE_DRIVERS, Event.BUSY_SECOND).messages());
    }

    @Test
    void theEndOfAnExecutorCostsTheLeaderAtMostFourMessagesForEachNode() {
        assertTrue(MORE_NODES.costs().get(Event.EXECUTOR_ENDS).leader().messages() <= 4 * 36 + 4);
        assertTrue(MORE_DRIVERS.costs().get(Event.EXECUTOR_ENDS).leader().messages() <= 10);
        assertTrue(MORE_DRIVERS.costs().get(Event.DRIVER_ENDS).leader().messages() <= 20);
    }

    @Test
    void deathsSettleAndAreForgottenWhileDriversKeepEnding() {
        DeathList deaths = MORE_DRIVERS.deaths();
        assertTrue(deaths.last() > DeathList.KEPT, deaths.last() + " deaths are no test");
        assertTrue(
                MORE_DRIVERS.mostUnsettled() <= 2 * MOST_BUSY_DEATHS,
                MORE_DRIVERS.mostUnsettled() + " deaths take over 2 s");
        assertEquals(deaths.last(), deaths.settled());
        assertEquals(DeathList.KEPT, deaths.recent().size());
    }

    @Test
    void aRunIsAFunctionOfItsSizeAndSeed() {
        assertEquals(FEW, run(SMALL));
    }

    @Test
    void theTableHasARowForEachEvent() {
        var text = new StringWriter();
        ScaleTable.print(SMALL, FEW, new PrintWriter(text));
        assertTrue(text.toString().startsWith("6 nodes and 20 drivers"), text.toString());
        for (Event event : Event.values()) assertTrue(text.toString().contains(event.title() + " "), event.title());
    }
}
