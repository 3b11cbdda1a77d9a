package io.mobula.sim.scale;

import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.FollowReport;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Message;
import io.mobula.core.message.Value;
import io.mobula.core.message.Work;
import java.util.Map;
import java.util.function.ToIntFunction;

/** The encoded sizes of messages in bytes, without the frames of their transports. */
public interface MessageSizes {
    int entry(ControlEntry entry);

    int heartbeat(ProcessId node, Progress progress, FollowReport jobs, Map<ProcessId, Long> confirmations);

    int updateOfNode(StateUpdate update);

    int updateOfDriver(StateUpdate update);

    int confirmation(long index);

    int followRequest(ProcessId process);

    /** The sizes of the successive messages that a process sends over a new connection. */
    ToIntFunction<Message> connection(ProcessId from);

    /** The body of a small task, in a form that {@link #connection} can measure. */
    Work work();

    /** The same for its result. */
    Value result();
}
