package io.mobula.attach.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.call.Address;
import io.mobula.core.control.ClusterView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeAddressesTest {
    private static ClusterView.Node node(int number, String host, String address, String socket) {
        return new ClusterView.Node(
                ProcessId.node(number, 1), "n" + number, host, address, socket, Demand.NONE, false, number);
    }

    @Test
    void triesTheViewByTheShortestWayThenTheFirstAddressesThenTheOneThatFailed() {
        var view = new ClusterView(
                1,
                List.of(
                        node(1, "here", "10.0.0.1:1", "/run/one"),
                        node(2, "here", "10.0.0.2:2", ""),
                        node(3, "there", "[::1]:3", "/run/three"),
                        node(4, "there", "nonsense", "")));
        Address failed = new Address.Tcp("10.0.0.2", 2);
        Address given = new Address.Tcp("gate", 9);
        assertEquals(
                List.of(new Address.Unix(Path.of("/run/one")), new Address.Tcp("::1", 3), given, failed),
                NodeAddresses.candidates(view, "here", List.of(given, failed), failed, new Random(1)));
    }

    @Test
    void driversPreferTheirOwnMachineAndSpreadOverTheOthers() {
        List<Address> near = List.of(new Address.Tcp("127.0.0.1", 2), new Address.Unix(Path.of("/run/one")));
        List<Address> far = List.of(new Address.Tcp("198.51.100.1", 1), new Address.Tcp("198.51.100.2", 1));
        var view = new ClusterView(
                1,
                List.of(
                        node(1, "a", "198.51.100.1:1", ""),
                        node(2, "b", "198.51.100.2:1", ""),
                        node(3, "here", "127.0.0.1:2", "")));
        var random = new Random(1);
        var firstHomes = new HashSet<Address>();
        var nextHomes = new HashSet<Address>();
        for (int i = 0; i < 20; i++) {
            List<Address> first =
                    NodeAddresses.firstChoice(List.of(far.get(0), near.get(0), far.get(1), near.get(1)), random);
            assertEquals(near, first.subList(0, 2));
            firstHomes.add(first.get(2));
            List<Address> next = NodeAddresses.candidates(view, "here", List.of(), near.get(1), random);
            assertEquals(near.get(0), next.get(0));
            nextHomes.add(next.get(1));
        }
        assertEquals(Set.copyOf(far), firstHomes);
        assertEquals(Set.copyOf(far), nextHomes);
    }

    @Test
    void theOneThatFailedIsTriedEvenIfNothingElseIsKnown() {
        Address failed = new Address.Tcp("gone", 2);
        assertEquals(
                List.of(failed), NodeAddresses.candidates(ClusterView.EMPTY, "here", List.of(), failed, new Random(1)));
    }
}
