package io.mobula.sim.scale;

import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import java.util.Map;

/** The encoded sizes of messages in bytes, without the frames of their transports. */
public interface MessageSizes {
    int entry(ControlEntry entry);

    int heartbeat(ProcessId node, Progress progress, Map<ProcessId, Long> confirmations);

    int updateOfNode(StateUpdate update);

    int updateOfDriver(StateUpdate update);

    int confirmation(long index);
}
