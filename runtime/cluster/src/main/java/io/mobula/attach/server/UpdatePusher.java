package io.mobula.attach.server;

import io.mobula.attach.message.AttachCodec;
import io.mobula.attach.message.Connection;
import io.mobula.attach.message.ToDriver;
import io.mobula.control.client.ControlClient;
import io.mobula.core.control.AttachedUpdates;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import io.mobula.system.Threads;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Sends a driver or an executor what its node hears from the control log, until the connection ends or it is stopped. */
final class UpdatePusher {
    private final ControlClient control;
    private final Announcements announcements;
    private final Connection connection;
    private final Semaphore news = new Semaphore(0);

    /** Guarded by itself. */
    private final AttachedUpdates updates;

    private final Thread thread;

    /**
     * A process, as far as its updates depend on it.
     *
     * @param followed the drivers and executors that it has followed through its last home
     */
    record Receiver(ProcessId process, Progress known, List<ProcessId> followed) {}

    UpdatePusher(ControlClient control, Announcements announcements, Connection connection, Receiver receiver) {
        this.control = control;
        this.announcements = announcements;
        this.connection = connection;
        this.updates = AttachedUpdates.of(receiver.known(), receiver.followed(), UpdateLimit.MESSAGE);
        this.thread = Threads.virtual("attach-push-" + receiver.process()).unstarted(this::push);
    }

    void start() {
        thread.start();
    }

    void stop() {
        thread.interrupt();
    }

    /** Makes the node follow these drivers and executors, and tells the process when it does. */
    void follow(List<ProcessId> processes) {
        synchronized (updates) {
            processes.forEach(updates::ask);
        }
        processes.forEach(control::follow);
        news.release();
    }

    private void push() {
        Runnable wake = news::release;
        announcements.add(wake);
        try {
            while (connection.isOpen()) {
                news.drainPermits();
                StateUpdate update = next();
                if (update.isEmpty()) news.acquire();
                else connection.write(AttachCodec.encode(AttachCodec.NO_ID, new ToDriver.Update(update)));
            }
        } catch (IOException e) {
            connection.fail("sending events failed: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            announcements.remove(wake);
        }
    }

    private StateUpdate next() {
        synchronized (updates) {
            return updates.next(control.published(), control::follow);
        }
    }
}
