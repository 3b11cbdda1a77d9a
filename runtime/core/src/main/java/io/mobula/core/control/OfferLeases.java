package io.mobula.core.control;

import io.mobula.core.message.Demand;
import io.mobula.core.message.NodeOffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps the offers of autoscalers in the view for as long as they are renewed (CTL-24). Belongs to one leader. Confined. */
public final class OfferLeases {
    public static final long LEASE_NANOS = 10_000_000_000L;

    private final Map<NodeOffer, Long> renewedNanos = new LinkedHashMap<>();

    /** The offers that an earlier leader has logged get a full lease. */
    public OfferLeases(ControlState state, long nowNanos) {
        renew(state.published().view().offers(), nowNanos);
    }

    public void renew(List<NodeOffer> offers, long nowNanos) {
        for (NodeOffer offer : offers) renewedNanos.put(offer, nowNanos);
    }

    /** The entry that brings the view up to date; empty if none is due. */
    public Optional<ControlEntry> due(ControlState state, long nowNanos) {
        renewedNanos.values().removeIf(renewed -> nowNanos - renewed >= LEASE_NANOS);
        var largest = new LinkedHashMap<Demand, NodeOffer>();
        for (NodeOffer offer : renewedNanos.keySet())
            largest.merge(offer.capacity(), offer, (one, other) -> one.more() >= other.more() ? one : other);
        List<NodeOffer> offers = List.copyOf(largest.values());
        boolean isLogged =
                Set.copyOf(offers).equals(Set.copyOf(state.published().view().offers()));
        return isLogged ? Optional.empty() : Optional.of(new ControlEntry.NodesOffered(offers));
    }
}
