package io.mobula.node;

import io.mobula.call.Address;
import io.mobula.config.ControlPeer;
import io.mobula.probe.PortProbe;
import io.mobula.release.ThisRelease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Finds out which control nodes keep a starting node waiting, by connecting to their ports. */
final class ControlNodeCheck {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(1);

    private ControlNodeCheck() {}

    /** The reason and the remedy, without the last full stop. Takes at most two seconds. */
    static String explain(String node, List<ControlPeer> peers, Predicate<Address.Tcp> answers) {
        List<ControlPeer> others =
                peers.stream().filter(peer -> !peer.name().equals(node)).toList();
        if (others.isEmpty()) return node + " is starting: it reads its control log";
        List<String> silent = silent(others, ControlPeer::pekkoPort, answers);
        // Only control nodes need the port for replication. The first of them opens it when all others have answered.
        if (silent.isEmpty() && others.size() < peers.size()) silent = silent(others, ControlPeer::raftPort, answers);
        if (silent.isEmpty())
            return node + " waits for a leader of the control log, although it reaches all control nodes. If this"
                    + " lasts, check that they run release " + ThisRelease.name() + " and reach " + node
                    + " too, and read their logs. Nodes of different releases may not even understand each other's"
                    + " refusal; `mobula cluster upgrade` gives them one";
        return node + " waits for its control nodes: " + String.join(", ", silent)
                + ". Start them, or correct control.nodes or the firewall. A new cluster needs all control nodes, an"
                + " existing one a majority";
    }

    private static List<String> silent(
            List<ControlPeer> peers, ToIntFunction<ControlPeer> port, Predicate<Address.Tcp> answers) {
        var checks = new ArrayList<CompletableFuture<Optional<String>>>();
        for (ControlPeer peer : peers) {
            var address = new Address.Tcp(peer.host().replaceAll("[\\[\\]]", ""), port.applyAsInt(peer));
            checks.add(CompletableFuture.supplyAsync(
                    () -> answers.test(address)
                            ? Optional.empty()
                            : Optional.of(peer.name() + " does not answer at " + address),
                    Thread::startVirtualThread));
        }
        return checks.stream().flatMap(check -> check.join().stream()).toList();
    }

    static boolean answers(Address.Tcp address) {
        return PortProbe.ask(address.host(), address.port(), CONNECT_LIMIT) == PortProbe.Answer.ACCEPTED;
    }
}
