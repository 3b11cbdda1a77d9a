package io.mobula.call;

import io.mobula.core.id.ProcessId;
import java.util.Optional;

/**
 * The dialer's first message in the handshake.
 *
 * @param protocol the dialer's protocol version
 * @param forwardedBy the node that has verified the sender and dials in its name; empty for a direct connection
 */
public record Hello(int protocol, Identity from, Purpose purpose, Optional<ProcessId> forwardedBy) {}
