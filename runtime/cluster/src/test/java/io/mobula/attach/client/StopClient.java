package io.mobula.attach.client;

import io.mobula.api.error.ConnectionException;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Access;
import io.mobula.call.Address;
import java.time.Duration;

/** Asks a node to stop, for the command line. */
public final class StopClient {
    private StopClient() {}

    /**
     * Returns when the node has confirmed the request. It stops afterwards.
     *
     * @throws ConnectionException if the node does not confirm within the timeout
     */
    public static void stop(Address node, Access access, Duration timeout) {
        try (Link link = Link.open(node, access, timeout)) {
            var _ = link.ask(new ToNode.Stop(), timeout, ToDriver.Done.class);
        }
    }
}
