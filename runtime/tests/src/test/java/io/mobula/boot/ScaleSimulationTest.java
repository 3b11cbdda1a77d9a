package io.mobula.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.control.DeathList;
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
    private static final Report MORE_NODES = run(new Size(60, 20));

    /** So many drivers that no change of theirs goes to all nodes at once. */
    private static final Report MORE_DRIVERS = run(new Size(200, 5_000));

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
                if (event == Event.BUSY_SECOND) continue;
                Costs.Traffic traffic = ofUnusedNode(report, event);
                assertTrue(traffic.messages() <= 4 && traffic.bytes() < 800, event + ": " + traffic);
            }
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
    void theEndOfADriverCostsTheLeaderAtMostFourMessagesForEachNode() {
        assertTrue(MORE_NODES.costs().get(Event.DRIVER_ENDS).leader().messages() <= 4 * 60 + 4);
        assertTrue(MORE_DRIVERS.costs().get(Event.DRIVER_ENDS).leader().messages() <= 10);
    }

    @Test
    void deathsSettleAndAreForgottenWhileDriversKeepEnding() {
        DeathList deaths = MORE_DRIVERS.deaths();
        assertTrue(deaths.last() > 500, deaths.last() + " deaths are no test");
        assertTrue(MORE_DRIVERS.mostUnsettled() <= 100, MORE_DRIVERS.mostUnsettled() + " deaths take over 2 s");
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
