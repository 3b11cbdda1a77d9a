package io.mobula.attach.client;

import io.mobula.attach.message.DriverNeed;
import io.mobula.core.id.ProcessId;
import io.mobula.output.Printed;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.util.List;

/** Receives what a driver's home passes on from other processes. Called on the thread that reads the home's connection, and must not block. */
public interface RelayListener {
    /** Lines that the job's tasks have printed in this process. */
    void printed(ProcessId from, List<Printed> lines);

    /** The process needs a connection that only the driver can open. */
    void dialWanted(ProcessId by, DriverNeed need);

    /** Lists the tasks that wait in the driver. Called on a thread of its own, and may block. */
    WatchAnswer.Tasks pendingTasks(WatchAsk.Tasks ask);
}
