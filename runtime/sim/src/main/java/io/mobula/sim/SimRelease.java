package io.mobula.sim;

import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.DeathSelection;
import io.mobula.core.control.Release;

/** The release of simulated nodes. It speaks the newest protocol version that changes a decision of the core. */
public final class SimRelease {
    public static final Release OF_NODES =
            new Release("0.2.0", DeathSelection.SINCE_PROTOCOL, DeathSelection.SINCE_PROTOCOL);

    /** Gives the cluster this version, once it has a node. */
    public static final ControlEntry RISE = new ControlEntry.ProtocolRaised(OF_NODES.newestProtocol());

    private SimRelease() {}
}
