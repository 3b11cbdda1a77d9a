package io.mobula.attach.client;

import io.mobula.api.error.ConnectionException;
import io.mobula.attach.message.DirectoryListing;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Access;
import io.mobula.call.Address;
import java.time.Duration;

/** Lists the actors, groups and jobs of a cluster. */
public final class ListingClient {
    private ListingClient() {}

    /**
     * Asks one node for the listing.
     *
     * @throws ConnectionException if it does not answer in time, or cannot, with the cause and the remedy
     */
    public static DirectoryListing list(Address node, Access access, Duration timeout) {
        try (Link link = Link.open(node, access, timeout)) {
            return link.ask(new ToNode.ListDirectory(), timeout, ToDriver.Listed.class)
                    .listing();
        }
    }
}
