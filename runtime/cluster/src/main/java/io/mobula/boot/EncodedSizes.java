package io.mobula.boot;

import io.mobula.attach.AttachMessageSizes;
import io.mobula.control.ControlMessageSizes;
import io.mobula.control.codec.EntryCodec;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import io.mobula.sim.scale.MessageSizes;
import java.util.Map;

/** Measures the simulator's messages with the real codecs. */
final class EncodedSizes implements MessageSizes {
    @Override
    public int entry(ControlEntry entry) {
        return EntryCodec.encode(entry).length;
    }

    @Override
    public int heartbeat(ProcessId node, Progress progress, Map<ProcessId, Long> confirmations) {
        return ControlMessageSizes.heartbeat(node, progress, confirmations);
    }

    @Override
    public int updateOfNode(StateUpdate update) {
        return ControlMessageSizes.update(update);
    }

    @Override
    public int updateOfDriver(StateUpdate update) {
        return AttachMessageSizes.update(update);
    }

    @Override
    public int confirmation(long index) {
        return AttachMessageSizes.confirmation(index);
    }
}
