package io.mobula.core.control;

import io.mobula.core.message.NodeOffer;
import java.util.List;

/** An operator's request to the control plane. Nodes are identified by their names. Repeating a completed request changes nothing. */
public sealed interface Operation {
    /** Asks for the replicas of the control log and their state. */
    record Report() implements Operation {}

    /** Adds and removes replicas in one step. */
    record Change(List<String> add, List<String> remove) implements Operation {
        public Change {
            add = List.copyOf(add);
            remove = List.copyOf(remove);
        }
    }

    record Transfer(String node) implements Operation {}

    record Drain(String node, Draining.Aim aim, long limitMillis) implements Operation {}

    record Undrain(String node) implements Operation {}

    /** Says which nodes an autoscaler would start. The offers end unless this is repeated, see {@link OfferLeases}. */
    record Offer(List<NodeOffer> offers) implements Operation {
        public Offer {
            offers = List.copyOf(offers);
        }
    }
}
