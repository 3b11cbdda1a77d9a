package io.mobula.core.place;

import io.mobula.core.id.ProcessId;
import java.util.Optional;

/**
 * Two living processes, of which the first cannot connect to the second.
 *
 * @param through the node that forwards the connections; empty if no node can
 */
public record BrokenPair(ProcessId from, ProcessId to, Optional<ProcessId> through) {}
