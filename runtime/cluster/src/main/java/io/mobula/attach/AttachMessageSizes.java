package io.mobula.attach;

import io.mobula.core.control.StateUpdate;

/** The encoded sizes in bytes of the messages about membership between a node and a driver, for the simulator. */
public final class AttachMessageSizes {
    private AttachMessageSizes() {}

    public static int update(StateUpdate update) {
        return AttachCodec.encode(AttachCodec.NO_ID, new ToDriver.Update(update)).length;
    }

    public static int confirmation(long index) {
        return AttachCodec.encode(AttachCodec.NO_ID, new ToNode.Confirm(index)).length;
    }
}
