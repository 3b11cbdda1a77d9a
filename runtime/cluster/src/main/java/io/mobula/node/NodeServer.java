package io.mobula.node;

import io.mobula.access.JournalRules;
import io.mobula.access.Principal;
import io.mobula.access.TokenCheck;
import io.mobula.api.spi.ProjectName;
import io.mobula.attach.client.ExecutorControl;
import io.mobula.attach.message.AttachTiming;
import io.mobula.attach.server.Admission;
import io.mobula.attach.server.AttachHost;
import io.mobula.attach.server.AttachServer;
import io.mobula.attach.server.Capabilities;
import io.mobula.attach.server.DriverGate;
import io.mobula.attach.server.DriverLeases;
import io.mobula.attach.server.RoleGate;
import io.mobula.backup.BackupManifest;
import io.mobula.call.Conduit;
import io.mobula.call.Gate;
import io.mobula.call.Hello;
import io.mobula.call.Listener;
import io.mobula.call.ProjectTokens;
import io.mobula.call.Purpose;
import io.mobula.call.TlsAnswering;
import io.mobula.control.client.ControlClient;
import io.mobula.core.control.ExecutorLabels;
import io.mobula.core.durable.CopyRules;
import io.mobula.core.id.ProcessId;
import io.mobula.durable.NodeValues;
import io.mobula.journal.JournalExports;
import io.mobula.journal.JournalGuard;
import io.mobula.journal.JournalServer;
import io.mobula.journal.StorageSpace;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves the processes that connect to this one: its peers, drivers, and the command line. */
final class NodeServer implements AutoCloseable {
    private final NodeSetup setup;
    private final PeerLinks peers;
    private final DriverLeases leases;
    private final AttachServer attach;
    private final JournalServer journal;
    private final RoleGate gate;
    /** Null until {@link #listen}. */
    private @Nullable Listener listener;

    /**
     * @param values empty in an executor, which has no journal either
     * @param host answers drivers and the command line
     */
    NodeServer(NodeSetup setup, ControlClient control, PeerLinks peers, Optional<NodeValues> values, AttachHost host) {
        this.setup = setup;
        this.peers = peers;
        var capabilities = new Capabilities(setup.cluster(), setup.secret());
        Duration grace = setup.config().driver().grace();
        leases = new DriverLeases(control, setup.host(), AttachTiming.DEFAULT.withGrace(grace));
        control.onCutOff(leases::evictAll);
        Optional<ProjectName> confinedTo = ProjectTokens.projectOf(setup.secret());
        var admission = new Admission(
                new TokenCheck(setup.secret(), peers.journal(), InstantSource.system()), capabilities, peers.journal());
        attach = new AttachServer(
                host,
                control,
                leases,
                capabilities,
                AttachTiming.DEFAULT.withGraceOfAtLeast(grace),
                Optional.of(admission).filter(_ -> confinedTo.isEmpty()));
        journal = new JournalServer(
                control::journal,
                () -> storageSpace(values.orElseThrow(), control.view().nodes().size()),
                () -> new ViewFileKeepers(control::view));
        control.onFirstReplica(() -> journal.offer(new JournalExports(
                setup.config().node().dataDir().resolve("exports"),
                new NewestControlState(control),
                BackupManifest.checkOf(setup.token()))));
        ProcessId self = control.self();
        if (control instanceof ExecutorControl node && confinedTo.isPresent()) {
            // Capabilities need the cluster's token. The processes of one project trust each other.
            gate = new RoleGate(setup.gate(_ -> new Gate.Verdict.Admitted(self)), node::identify, control, confinedTo);
        } else {
            gate = new RoleGate(
                    setup.gate(new DriverGate(capabilities, self)),
                    admission::identify,
                    control,
                    Optional.of(ProjectName.DEFAULT).filter(_ -> self.isExecutor()));
        }
    }

    /**
     * Accepts connections from now on.
     *
     * @param executors the executors of a node; none in an executor, which passes no connections on either
     */
    void listen(Optional<JobExecutors> executors) {
        var services = new Listener.Services(
                this::admit,
                peers.sessions().sessions(),
                this::serveData,
                (channel, hello) -> attach.accept(channel, hello, gate.principalOf(hello)),
                executors.map(_ -> peers.forwarder()));
        listener = Listener.open(
                setup.place().sockets(), services, setup.tls().map(own -> new TlsAnswering(own, peers.names())));
    }

    /** A node with executors runs no code itself for those who lack the cluster's token. */
    private Gate.Verdict admit(Hello hello) {
        Gate.Verdict verdict = gate.admit(hello);
        boolean hasExecutors = gate.project().isEmpty() && ExecutorLabels.areOn(setup.capacity());
        if (hasExecutors
                && verdict instanceof Gate.Verdict.Admitted(ProcessId self)
                && hello.purpose() instanceof Purpose.Session session
                && session.to().equals(self)
                && !hello.from().token().equals(setup.secret()))
            hello.from().sender().ifPresent(peers.sessions()::refuseTasksOf);
        return verdict;
    }

    private void serveData(Conduit channel, Hello hello) {
        Principal who = gate.principalOf(hello);
        ProcessId sender = hello.from().sender().orElseThrow();
        if (hello.purpose() instanceof Purpose.Journal)
            journal.serve(channel, who.isMember() ? JournalGuard.NONE : new JournalRules(who));
        else if (who.runsAnywhere()) peers.bulk().accepted(hello, channel);
        else peers.bulk().acceptedReader(sender, channel);
    }

    /**
     * The journal may use half of the space that durable values leave free, so that runs can still record their end.
     * The space of the cluster is estimated as if all its nodes had as much room as this one.
     */
    private StorageSpace storageSpace(NodeValues values, int nodes) {
        boolean diskIsNearlyFull =
                setup.config().node().dataDir().resolve("control").toFile().getUsableSpace()
                        < setup.config().durable().minFreeBytes() / 2;
        return new StorageSpace(
                diskIsNearlyFull, values.roomBytes() * Math.max(nodes, CopyRules.COPIES) / CopyRules.COPIES);
    }

    @Override
    public void close() {
        if (listener != null) listener.close();
        journal.close();
        attach.close();
        leases.close();
    }
}
