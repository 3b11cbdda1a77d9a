package io.mobula.link;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.call.Dialer;
import io.mobula.call.PeerAddresses;
import io.mobula.call.Purpose;
import io.mobula.call.RejectedException;
import io.mobula.core.control.ClusterView;
import io.mobula.journal.JournalNodes;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Connects to the journal on the nodes of the latest view, with the same handshake, token and TLS as other planes. */
public record JournalDialer(Dialer dialer, ViewAddresses addresses, Reachability reachability) implements JournalNodes {
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(3);

    /**
     * The names of all nodes, control nodes first. Workers are included, because a node may have received a replica
     * since it joined.
     */
    @Override
    public List<String> names() {
        return addresses.view().nodes().stream()
                .sorted(Comparator.comparing(node -> !node.control()))
                .map(ClusterView.Node::name)
                .toList();
    }

    @Override
    public ByteChannel dial(String name) throws IOException {
        ClusterView.Node node = addresses.view().nodes().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("it has left the cluster"));
        var purpose = new Purpose.Journal(node.process());
        try {
            return dialer.dial(addresses.address(node), purpose, DIAL_TIMEOUT).channel();
        } catch (MobulaException direct) {
            var failure = new IOException(direct.detail(), direct);
            // A refused connection means that the node is down, so no detour would reach it.
            if (direct.code() != ErrorCode.CONNECTION_TIMED_OUT) throw failure;
            List<PeerAddresses.Detour> detours = reachability.detours(node.process());
            try {
                if (!detours.isEmpty())
                    return dialer.dial(detours.getFirst(), purpose, DIAL_TIMEOUT)
                            .channel();
            } catch (IOException | RejectedException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }
}
