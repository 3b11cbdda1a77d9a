package io.mobula.attach;

import io.mobula.core.control.PublishedState;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import java.io.IOException;

/** Sends a driver or an executor what its node hears from the control log, until the connection ends or the thread is interrupted. */
record UpdatePusher(Announcements announcements, Connection connection) {
    /** Starts the sending thread for a process with this progress. */
    Thread start(ProcessId process, Progress known) {
        return Thread.ofVirtual()
                .inheritInheritableThreadLocals(false)
                .name("attach-push-" + process)
                .start(() -> push(known));
    }

    private void push(Progress known) {
        Progress told = known;
        try {
            while (connection.isOpen()) {
                PublishedState latest = announcements.await(told, Long.MAX_VALUE);
                if (latest.isTooFarAheadOf(told)) throw new IOException("its process has been dead for long");
                StateUpdate update = latest.since(told, UpdateLimit.MESSAGE);
                if (update.isEmpty()) continue;
                connection.write(AttachCodec.encode(AttachCodec.NO_ID, new ToDriver.Update(update)));
                told = told.after(update);
            }
        } catch (IOException e) {
            connection.fail("sending events failed: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
