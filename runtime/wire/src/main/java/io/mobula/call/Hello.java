package io.mobula.call;

import io.mobula.core.id.ProcessId;
import java.util.Optional;

/**
 * The dialer's first message in the handshake.
 *
 * @param forwardedBy the node that has verified the sender and dials in its name; empty for a direct connection
 */
public record Hello(VersionRange versions, Identity from, Purpose purpose, Optional<ProcessId> forwardedBy) {}
