package io.mobula.core.control;

import static io.mobula.core.control.OfferLeases.LEASE_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.core.message.Demand;
import io.mobula.core.message.NodeOffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OfferLeasesTest {
    private static final List<NodeOffer> TWO = List.of(new NodeOffer(Demand.NONE, 2));
    private static final List<NodeOffer> ONE = List.of(new NodeOffer(Demand.NONE, 1));

    private ControlState state = ControlState.EMPTY;
    private OfferLeases leases = new OfferLeases(state, 0);
    private PublishedState heard = PublishedState.NOTHING;

    /** The offers that a program hears of after a tick of the leader. */
    private List<NodeOffer> offersAt(long nowNanos) {
        leases.due(state, nowNanos)
                .ifPresent(entry -> state = state.apply(entry).state());
        state.validate();
        heard = heard.learn(state.published().since(heard.progress(), PublishedState.UpdateLimit.MESSAGE));
        return heard.view().offers();
    }

    @Test
    void anOfferLastsAsLongAsItIsRenewed() {
        leases.renew(TWO, 0);
        assertEquals(TWO, offersAt(0));
        leases.renew(ONE, 5);
        assertEquals(Optional.empty(), leases.due(state, 5));
        assertEquals(ONE, offersAt(LEASE_NANOS));
        assertEquals(List.of(), offersAt(LEASE_NANOS + 5));
    }

    @Test
    void aNewLeaderKeepsTheOffersForOneLease() {
        leases.renew(TWO, 0);
        assertEquals(TWO, offersAt(0));
        leases = new OfferLeases(state, LEASE_NANOS);
        assertEquals(TWO, offersAt(2 * LEASE_NANOS - 1));
        assertEquals(List.of(), offersAt(2 * LEASE_NANOS));
    }
}
