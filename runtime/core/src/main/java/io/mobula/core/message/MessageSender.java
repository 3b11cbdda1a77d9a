package io.mobula.core.message;

import io.mobula.core.id.ProcessId;

/** Sends messages for a part of the core. */
public interface MessageSender {
    /** Sends a message to another process, or to this one. A message to a dead process is dropped. */
    void send(ProcessId to, Message message);
}
