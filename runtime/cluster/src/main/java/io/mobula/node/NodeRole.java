package io.mobula.node;

import io.mobula.control.ControlPlane;
import io.mobula.control.ControlSettings;
import io.mobula.control.client.ControlClient;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.host.CapacityMode;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.executor.BodyInvoker;
import io.mobula.process.LocalProcess;
import io.mobula.session.host.OverdueBody;
import io.mobula.system.LazyLogger;
import io.mobula.watch.EventLog;
import io.mobula.watch.Severity;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** The role of a node: it is a member of the cluster and may keep a replica of the control log. */
record NodeRole(NodeSetup setup) implements ProcessRole {
    private static final Logger LOG = LazyLogger.of(NodeRole.class);

    @Override
    public boolean isNode() {
        return true;
    }

    @Override
    public String heapSetting() {
        return "node.heap";
    }

    @Override
    public ControlClient join(NodeDescription self, Consumer<String> onEnd) {
        ControlSettings settings =
                NodeControlSettings.settings(setup.config(), setup.cluster(), setup.token(), setup.tls());
        // Other machines start when their operators get to them. On one machine, a long wait means a fault.
        ControlPlane.Wait wait =
                setup.config().node().isLoopback() ? ControlPlane.Wait.LIMITED : ControlPlane.Wait.UNLIMITED;
        try (var _ = JoinWait.begin(setup)) {
            return ControlPlane.start(settings, self, onEnd, wait);
        }
    }

    @Override
    public BodyInvoker wrapInvoker(BodyInvoker bodies) {
        return bodies;
    }

    @Override
    public CapacityMode capacityMode() {
        return setup.capacity().gpus() > 0 ? CapacityMode.SHARED_GPUS : CapacityMode.OWN;
    }

    @Override
    public Duration interruptGrace() {
        return setup.config().executor().interruptGrace();
    }

    /** Only warns, because other jobs run in this process too. */
    @Override
    public void onOverdue(OverdueBody body, EventLog events) {
        LOG.warn(
                "{}. Other tasks can use its CPUs now, but it keeps its thread. Its stack:\n{}",
                body.describe(),
                body.stack());
        events.add(Severity.WARNING, setup.name(), body.describe() + ", and keeps a thread: " + body.where());
    }

    @Override
    public void ranOutOfMemory(String body) {}

    @Override
    public void recordOverdueBodies(Collection<HostedTask> bodies) {}

    @Override
    public boolean isObsolete(DirectoryChange change, ProcessId self) {
        return false;
    }

    @Override
    public void prepare(LocalProcess process) {}

    @Override
    public int outputNumber() {
        return 0;
    }

    @Override
    public ProcessId job(ProcessId self) {
        return self;
    }
}
