package io.mobula.core.process;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Message;
import io.mobula.core.message.MessageSender;

/**
 * Turns the orders of one aggregate into events for other aggregates, and into messages. Orders that need no
 * translation bypass it through {@link #shell}.
 */
abstract class Router implements MessageSender {
    final ProcessCore core;
    final ProcessEffects effects;

    Router(ProcessCore core, ProcessEffects effects) {
        this.core = core;
        this.effects = effects;
    }

    /** The aggregate sees this through its own narrow interface. */
    public final ProcessEffects shell() {
        return effects;
    }

    @Override
    public final void send(ProcessId to, Message message) {
        core.send(to, message);
    }
}
