package io.mobula.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.config.ControlPeer;
import io.mobula.release.ThisRelease;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ControlNodeCheckTest {
    private static final List<ControlPeer> PEERS = List.of(
            new ControlPeer("a", "one", 7401, 7402),
            new ControlPeer("b", "two", 7401, 7402),
            new ControlPeer("c", "three", 7401, 7402));

    private static String explain(String node, String... closed) {
        return ControlNodeCheck.explain(node, PEERS, address -> !Set.of(closed).contains(address.toString()));
    }

    @Test
    void namesTheControlNodesThatAreDown() {
        String text = explain("b", "one:7402", "three:7401", "three:7402");
        assertTrue(text.startsWith("b waits for its control nodes: c does not answer at three:7401. Start them"), text);
    }

    @Test
    void namesAClosedPortForReplicationOnlyOnAControlNode() {
        assertTrue(explain("a", "two:7402").contains("b does not answer at two:7402"));
        assertTrue(explain("worker", "two:7402").contains("although it reaches all control nodes"));
    }

    @Test
    void namesAnotherReleaseAsACauseIfAllPortsAnswer() {
        assertTrue(explain("worker").contains("check that they run release " + ThisRelease.name()));
    }

    @Test
    void theOnlyControlNodeWaitsForNobody() {
        assertEquals(
                "a is starting: it reads its control log",
                ControlNodeCheck.explain("a", PEERS.subList(0, 1), _ -> false));
    }
}
