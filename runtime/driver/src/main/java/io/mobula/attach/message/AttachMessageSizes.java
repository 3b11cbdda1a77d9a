package io.mobula.attach.message;

import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import java.util.List;

/** The encoded sizes in bytes of the messages about membership between a node and a driver, for the simulator. */
public final class AttachMessageSizes {
    private AttachMessageSizes() {}

    public static int update(StateUpdate update) {
        return AttachCodec.encode(AttachCodec.NO_ID, new ToDriver.Update(update)).length;
    }

    public static int followRequest(ProcessId process) {
        return AttachCodec.encode(AttachCodec.NO_ID, new ToNode.Follow(List.of(process))).length;
    }

    public static int confirmation(long index) {
        return AttachCodec.encode(AttachCodec.NO_ID, new ToNode.Confirm(index)).length;
    }
}
