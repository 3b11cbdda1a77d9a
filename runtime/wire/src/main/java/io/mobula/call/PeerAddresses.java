package io.mobula.call;

import io.mobula.core.id.ProcessId;
import java.util.List;
import java.util.Optional;

/**
 * Finds the present address of a process. Called before every dial, by any thread. Returns the Unix socket for
 * processes of the same host.
 */
@FunctionalInterface
public interface PeerAddresses {
    /** Empty while the address is not known. */
    Optional<Address> of(ProcessId peer);

    /** A node that can forward connections to a process that this one cannot reach. */
    record Detour(ProcessId through, Address address) {}

    /** Nodes that may reach the peer, in the order in which to try them. */
    default List<Detour> detours(ProcessId peer) {
        return List.of();
    }

    /** Whether direct connections to the peer's machine are known to fail, so that detours should be tried soon. */
    default boolean isCutOff(ProcessId peer) {
        return false;
    }

    /** Whether a process on the peer's machine cannot be reached even by a detour. */
    default boolean hasNoWay(ProcessId peer) {
        return false;
    }

    /** Called when the peer has accepted a direct connection. */
    default void answeredDirectly(ProcessId peer) {}
}
