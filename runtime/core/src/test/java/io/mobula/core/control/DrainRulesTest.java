package io.mobula.core.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.control.Draining.Aim;
import io.mobula.core.control.OperationAnswer.Keeper;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrainRulesTest {
    private static final List<Keeper> THREE = List.of(keeper("n1", 0), keeper("n2", 0), keeper("n3", 0));

    private static Keeper keeper(String node, long silentMillis) {
        return new Keeper(node, "", "", false, 0, silentMillis);
    }

    private static ClusterView view(int nodes, Draining... draining) {
        return new ClusterView(
                1,
                IntStream.rangeClosed(1, nodes)
                        .mapToObj(n ->
                                new ClusterView.Node(ProcessId.node(n, 1), "n" + n, "", "", "", Demand.NONE, true, n))
                        .toList(),
                List.of(draining));
    }

    private static boolean refuses(String node, Aim aim, List<Keeper> keepers, ClusterView view) {
        return DrainRules.refusal(new Operation.Drain(node, aim, 1), keepers, view)
                .isPresent();
    }

    @Test
    void theOnlyControlNodeLeavesOnlyAsTheLastNode() {
        List<Keeper> one = List.of(keeper("n1", 0));
        assertTrue(refuses("n1", Aim.LEAVE, one, view(2)));
        assertFalse(refuses("n1", Aim.RESTART, one, view(2)));
        assertFalse(refuses("n2", Aim.LEAVE, one, view(2)));
        assertFalse(refuses("n1", Aim.LEAVE, one, view(1)));
    }

    @Test
    void controlNodesThatAreSilentOrLeavingDoNotCount() {
        var first = new Draining(ProcessId.node(1, 1), Aim.LEAVE, 1);
        assertFalse(refuses("n1", Aim.LEAVE, THREE, view(3)));
        assertFalse(refuses("n1", Aim.LEAVE, THREE, view(3, first)), "the request may be repeated");
        assertTrue(refuses("n2", Aim.LEAVE, THREE, view(3, first)));
        assertTrue(refuses("n1", Aim.LEAVE, List.of(keeper("n1", 0), keeper("n2", 0), keeper("n3", 60_000)), view(3)));
    }

    @Test
    void aTerminatedNodeIsExpectedBackIfTheMajorityNeedsIt() {
        var first = new Draining(ProcessId.node(1, 1), Aim.RESTART, 1);
        assertEquals(Aim.LEAVE, DrainRules.aimAtTermination("n1", THREE, view(4, first)));
        assertEquals(Aim.RESTART, DrainRules.aimAtTermination("n2", THREE, view(4, first)));
        assertEquals(Aim.LEAVE, DrainRules.aimAtTermination("n4", THREE, view(4, first)));
        assertEquals(Aim.RESTART, DrainRules.aimAtTermination("n1", List.of(keeper("n1", 0)), view(1)));
    }

    @Test
    void controlNodesWaitForWorkersAndExecutorsButNotForEachOther() {
        ClusterView control = view(4, new Draining(ProcessId.node(1, 1), Aim.RESTART, 1));
        var executor = new ClusterView.Executor(
                ProcessId.driver(1), control.nodes().getFirst().as(new ProcessId(ProcessId.Kind.NODE, 1, 1, 1)));
        assertFalse(DrainRules.drainsNeedLog(THREE, control));
        assertTrue(DrainRules.drainsNeedLog(THREE, control.with(executor)));
        assertTrue(DrainRules.drainsNeedLog(THREE, view(4, new Draining(ProcessId.node(4, 1), Aim.LEAVE, 1))));
    }
}
