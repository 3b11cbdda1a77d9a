package io.mobula.warmup;

import io.mobula.api.Cluster.Traffic;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.attach.server.Capabilities;
import io.mobula.attach.server.DriverGate;
import io.mobula.call.BoundSockets;
import io.mobula.call.ClusterGate;
import io.mobula.call.Conduit;
import io.mobula.call.Dialer;
import io.mobula.call.Hello;
import io.mobula.call.Identity;
import io.mobula.call.Listener;
import io.mobula.call.SessionLimits;
import io.mobula.call.Token;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.ClusterInfo;
import io.mobula.core.host.CapacityMode;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.Share;
import io.mobula.core.process.ProcessCore;
import io.mobula.link.Reachability;
import io.mobula.link.SessionLinks;
import io.mobula.link.ViewAddresses;
import io.mobula.process.LocalDirectory;
import io.mobula.process.LocalProcess;
import io.mobula.session.JobRuntime;
import io.mobula.session.setup.DriverSession;
import io.mobula.session.setup.NodeSessions;
import io.mobula.session.stored.StoredValues;
import io.mobula.store.ObjectStore;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A driver and a host in this JVM that talk over a socket, with the code that a real job uses. They have nothing in common
 * with the real cluster: the port is on loopback, and only they know its token.
 */
final class PracticeCluster implements AutoCloseable {
    private static final String NAME = "warm-up";
    private static final ProcessId HOST = ProcessId.node(1, 1);
    private static final ProcessId DRIVER = ProcessId.driver(1);
    private static final int SHARDS = 8;
    private static final long MIB = 1L << 20;
    private static final NodeSessions.Limits LIMITS = new NodeSessions.Limits(16 * MIB, MIB / 8);

    private final UUID id = UUID.randomUUID();
    private final Token token = Token.of(UUID.randomUUID().toString());
    private final Capabilities capabilities = new Capabilities(id, token);
    private final ObjectStore store = ObjectStore.ofProgram(Bytes.of(MIB));
    private final LocalDirectory directory;
    private final ClusterView view;
    private final SessionLinks hostLinks;
    private final NodeSessions host;
    private final Listener listener;
    private final DriverSession driver;

    /** @param tasks the class loader of the bodies on the host */
    PracticeCluster(ClassLoader tasks, ExecutorParts parts) {
        directory = new LocalDirectory(new ClusterInfo.Site(HOST, NAME, parts.capacity()), JobShare.USUAL);
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        BoundSockets sockets = BoundSockets.bind(new Listener.Places(loopback, Optional.empty()));
        long pid = ProcessHandle.current().pid();
        view = new ClusterView(
                1,
                List.of(new ClusterView.Node(
                        HOST, NAME, NAME, sockets.address().toString(), "", parts.capacity(), true, pid)));
        var cluster = new NodeSessions.ClusterConnection(NAME, () -> view, () -> new Traffic(0, 0), directory);

        hostLinks = links(HOST);
        host = new NodeSessions(
                core(HOST, parts.capacity(), CapacityMode.SHARED),
                hostLinks,
                StoredValues.withoutPeers(store, HOST),
                new OnlyJob(tasks),
                LIMITS,
                cluster,
                parts::wrap);
        parts.observe(host);
        join(host.process(), hostLinks);
        var gate = new ClusterGate(id, token, new DriverGate(capabilities, HOST));
        var services =
                new Listener.Services(gate, hostLinks.sessions(), PracticeCluster::refuse, PracticeCluster::refuse);
        listener = Listener.open(sockets, services, Optional.empty());

        SessionLinks driverLinks = links(DRIVER);
        driver = new DriverSession(
                core(DRIVER, Demand.NONE, CapacityMode.OWN),
                new Share(DRIVER, JobShare.USUAL),
                driverLinks,
                StoredValues.withoutPeers(store, DRIVER),
                PracticeCluster.class.getClassLoader(),
                LIMITS,
                cluster,
                driverLinks::close);
        join(driver.process(), driverLinks);
    }

    private SessionLinks links(ProcessId self) {
        var addresses = new ViewAddresses(NAME, _ -> {});
        addresses.viewed(view);
        var identity = new Identity(id, token, Optional.of(self), capabilities.of(self), Identity.Host.here(NAME));
        var dialer = new Dialer(identity);
        return new SessionLinks(self, dialer, new Reachability(self, addresses), SessionLimits.DEFAULT);
    }

    private static ProcessCore.Settings core(ProcessId self, Demand capacity, CapacityMode mode) {
        return new ProcessCore.Settings(
                self, capacity, MIB, SHARDS, Duration.ofMinutes(1).toNanos(), MIB, mode);
    }

    private void join(LocalProcess process, SessionLinks links) {
        links.serve(process);
        process.handleControlEvent(new ControlEvent.Viewed(view));
        directory.subscribe(process::handleControlEvent);
    }

    /** The practice needs only sessions. */
    private static void refuse(Conduit connection, Hello hello) {
        throw new IllegalStateException("a warm-up serves no " + hello.purpose());
    }

    Mobula mobula() {
        return driver.mobula();
    }

    @Override
    public void close() {
        driver.mobula().close();
        listener.close();
        hostLinks.close();
        host.endJob(DRIVER);
        host.process().close();
        store.close();
    }

    private record OnlyJob(ClassLoader tasks) implements NodeSessions.Code {
        @Override
        public ClassLoader loader(ProcessId job) {
            return tasks;
        }

        @Override
        public Share share(ProcessId job) {
            return new Share(job, JobShare.USUAL);
        }

        @Override
        public void end(ProcessId job) {}

        @Override
        public void resumeJob(ProcessId job) {}

        @Override
        public RunStorage runStorage(JobRuntime runtime, ProjectName project) {
            throw new IllegalStateException("a warm-up stores no runs");
        }
    }
}
