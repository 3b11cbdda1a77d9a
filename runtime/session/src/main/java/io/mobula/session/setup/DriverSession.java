package io.mobula.session.setup;

import io.mobula.api.Mobula;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Share;
import io.mobula.core.process.ProcessCore;
import io.mobula.core.waiting.WaitClock;
import io.mobula.process.Links;
import io.mobula.process.LocalProcess;
import io.mobula.session.JobRuntime;
import io.mobula.session.SessionLifecycle;
import io.mobula.session.capacity.CapacityWatch;
import io.mobula.session.capacity.NodeQuestions;
import io.mobula.session.stored.StoredValues;
import io.mobula.session.value.EncodedPayloads;
import java.util.Optional;

/**
 * The session of a program that is connected to a cluster. The program's process owns the tasks it submits, but runs
 * none.
 */
public final class DriverSession {
    private final LocalProcess process;
    private final JobRuntime runtime;
    private final SessionLifecycle closing;

    /** @param end disconnects from the cluster after the session is closed */
    public DriverSession(
            ProcessCore.Settings core,
            Share share,
            Links links,
            StoredValues store,
            ClassLoader loader,
            NodeSessions.Limits limits,
            NodeSessions.ClusterConnection cluster,
            Runnable end) {
        process = new LocalProcess(
                core,
                links,
                cluster.directory(),
                store,
                (task, _) -> new Outcome.Failed(new Failure.JobEnded()),
                limits.backlogBytes());
        process.setReplicaNodes(() -> NodeSessions.replicaNodes(cluster.view()));
        var payloads = new EncodedPayloads(EncodedPayloads.Code.ofProgram(loader), store, limits.inlineLimitBytes());
        closing = new SessionLifecycle(process, Optional.of(cluster.node()), () -> {
            process.close();
            end.run();
        });
        runtime = new JobRuntime(
                process, payloads, new JobRuntime.Surroundings(cluster.view(), cluster.traffic()), share, closing);
    }

    public LocalProcess process() {
        return process;
    }

    /**
     * Ends the session after the cluster has given it up: open waits fail, and so does everything that is still
     * submitted.
     */
    public void lost(String why) {
        closing.lost(why);
        runtime.beforeEnd().runWithShortWait();
        process.endOpenWaits();
    }

    /** Makes tasks, actors and objects fail at once, because the nodes would refuse them. */
    public void refuseWork() {
        closing.refuseWork();
    }

    /** Warns from now on when something of this program waits for capacity. */
    public void watchCapacity(NodeQuestions questions) {
        runtime.setQuestions(questions);
        CapacityWatch.ofProgram(runtime.capacity(), runtime.job(), questions, new WaitClock())
                .start();
    }

    public Mobula mobula() {
        return runtime.root();
    }
}
