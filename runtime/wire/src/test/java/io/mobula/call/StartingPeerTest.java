package io.mobula.call;

import static io.mobula.call.TestPlane.deadline;
import static io.mobula.call.TestPlane.number;
import static io.mobula.call.TestPlane.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.id.ProcessId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Executors that the cluster names before they listen. */
class StartingPeerTest {
    private static final SilenceRule QUICK = new SilenceRule(Duration.ofMillis(50), Duration.ofMillis(400));
    private static final SilenceRule PATIENT = new SilenceRule(QUICK.pingAfter(), Duration.ofSeconds(10));
    private static final ProcessId NODE = ProcessId.node(1, 1);
    private static final ProcessId EXECUTOR = new ProcessId(ProcessId.Kind.NODE, 1, 1, 1);

    private final AtomicInteger answers = new AtomicInteger();
    private final Queue<String> reports = new ConcurrentLinkedQueue<>();

    private final class RecordingHandler implements TestPlane.OnFrame {
        @Override
        public void received(Session session, ByteBuffer frame) {
            answers.incrementAndGet();
        }

        @Override
        public void unreached(List<Unreached> peers) {
            peers.forEach(peer -> reports.add("lost " + peer.session().peer()));
        }

        @Override
        public void detoured(Unreached peer, ProcessId through) {
            reports.add(peer.session().peer() + " by way of " + through);
        }
    }

    private Sessions driver(PeerAddresses addresses, SilenceRule rule) {
        return new Sessions(
                TestPlane.dialer(TestPlane.DRIVER),
                addresses,
                new RecordingHandler(),
                () -> false,
                SessionLimits.DEFAULT,
                rule);
    }

    private static Address.Tcp closedPort() {
        return new Address.Tcp(TestPlane.loopback().getAddress().getHostAddress(), TestPorts.free());
    }

    @Test
    void anExecutorGetsTimeToStartAndANodeIsReportedSoon() throws Exception {
        Address closed = closedPort();
        long began = System.nanoTime();
        try (Sessions driver = driver(_ -> Optional.of(closed), QUICK)) {
            driver.sessionTo(EXECUTOR).send(number(1));
            driver.sessionTo(NODE).send(number(1));
            until("both are reported", () -> reports.size() == 2);
        }
        assertEquals(List.of("lost " + NODE, "lost " + EXECUTOR), List.copyOf(reports));
        assertTrue(System.nanoTime() - began >= QUICK.startWithin().toNanos());
    }

    /** The executor starts to listen just before it is dialed through another node. */
    @Test
    void anExecutorThatHasJustBegunToListenIsNoReasonForAWarning() throws Exception {
        ProcessId other = ProcessId.node(2, 1);
        TestPlane.OnFrame echo = (session, _) -> session.send(number(1));
        Sessions executor = new Sessions(
                TestPlane.dialer(EXECUTOR), _ -> Optional.empty(), echo, () -> false, SessionLimits.DEFAULT, PATIENT);
        Sessions nobody = new Sessions(
                TestPlane.dialer(other), _ -> Optional.empty(), TestPlane.ignore(), () -> false, SessionLimits.DEFAULT);
        Listener listener = TestPlane.listen(executor, new Gate.Verdict.Admitted(EXECUTOR), Optional.empty());
        var network = new SilentNetwork(listener.address());
        var forwarder =
                new Forwarder(Optional.empty(), _ -> Optional.of(listener.address()), new CallBacks((_, _) -> {}));
        ConnectionConsumer none = (_, _) -> {};
        Gate gate = new ClusterGate(TestPlane.CLUSTER, TestPlane.TOKEN, _ -> new Gate.Verdict.Admitted(other));
        Listener between = Listener.open(
                new Listener.Places(TestPlane.loopback(), Optional.empty()),
                new Listener.Services(gate, nobody, none, none, Optional.of(forwarder)));
        Address closed = closedPort();
        var addresses = new PeerAddresses() {
            private volatile boolean listens;

            @Override
            public Optional<Address> of(ProcessId peer) {
                return Optional.of(listens ? network.address() : closed);
            }

            @Override
            public List<Detour> detours(ProcessId peer) {
                listens = true;
                return List.of(new Detour(other, between.address()));
            }
        };
        try (executor;
                nobody;
                listener;
                network;
                between;
                Sessions driver = driver(addresses, PATIENT)) {
            Session session = driver.sessionTo(EXECUTOR);
            session.send(number(1));
            assertTrue(session.await(() -> answers.get() == 1, deadline()));
            until("it is dialed directly, first to try", () -> network.connections() == 2);
            session.send(number(2));
            assertTrue(session.await(() -> answers.get() == 2, deadline()));
        }
        assertEquals(List.of(), List.copyOf(reports));
    }
}
