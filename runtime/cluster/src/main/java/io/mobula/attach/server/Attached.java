package io.mobula.attach.server;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.place.BrokenPair;
import io.mobula.core.share.UsageReport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * A process that receives the control log through this node, which also confirms to the log's leader that the process
 * lives. Called on the connection's thread.
 */
public interface Attached {
    ProcessId process();

    /** The driver of the process's job. */
    default ProcessId job() {
        return process();
    }

    /** Called for each message from the process, pings included. */
    void messageReceived();

    /** Called when the process has handled all deaths up to this index (REF-7). */
    void confirm(long index);

    /** A driver reports which of its tasks and actors wait for capacity. Each report replaces the one before. */
    default void waits(List<String> texts) {}

    /** A driver reports how many of its tasks wait, by demand. Each report replaces the one before. */
    default void queued(Map<Demand, Integer> tasks) {}

    /** A driver reports the peers that it cannot reach directly. Each report replaces the one before. */
    default void brokenPairs(List<BrokenPair> pairs) {}

    /** An executor reports the resources that it still needs from its node. Each report replaces the one before. */
    default void borrows(Demand lacking) {
        throw new IllegalStateException(process() + " is not an executor, and cannot borrow or return resources");
    }

    default void givesBack(Demand units) {
        throw new IllegalStateException(process() + " is not an executor, and cannot borrow or return resources");
    }

    /** An executor reports its use of CPUs and GPUs. */
    default void uses(UsageReport report) {}

    /** An executor asks its node to start another process in its place. */
    default void replace(String why) {
        throw new IllegalStateException(process() + " is not an executor, and cannot be replaced (" + why + ")");
    }

    /** Called when the process leaves. Completes when the log has recorded it. */
    CompletionStage<Void> goodbye();

    /** Called when the connection is lost. */
    void connectionLost();

    /** The process will not connect again. */
    default void exits() {}
}
