package io.mobula.core.place;

import io.mobula.core.id.ProcessId;
import java.util.Optional;

/**
 * Two living processes, of which the first cannot connect to the second.
 *
 * @param through the node that forwards the connections; empty if no node can
 * @param controlAddress host and port, if heartbeats to the leader are meant; empty for calls and data
 */
public record BrokenPair(ProcessId from, ProcessId to, Optional<ProcessId> through, Optional<String> controlAddress) {
    public BrokenPair(ProcessId from, ProcessId to, Optional<ProcessId> through) {
        this(from, to, through, Optional.empty());
    }
}
