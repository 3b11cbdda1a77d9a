package io.mobula.call;

import static io.mobula.call.TestPlane.PATIENCE;
import static io.mobula.call.TlsPlane.LEFT;
import static io.mobula.call.TlsPlane.RIGHT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.core.id.ProcessId;
import io.mobula.tls.Credentials;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the certificates of connections that the node right forwards from a third node to the node left. */
class TlsForwardingTest {
    private static final ProcessId THIRD = ProcessId.node(3, 1);
    private static final PeerNames NAMES =
            process -> process.equals(THIRD) ? Optional.of("third") : TlsPlane.NAMES.of(process);
    private static final Purpose.Open OPEN = new Purpose.Open(LEFT, 1);

    private TlsPlane plane;
    private Sessions sessions;
    private Listener right;

    @BeforeEach
    void open(@TempDir Path dir) {
        plane = new TlsPlane(dir, TestPlane.ignore());
        Credentials own = plane.authority.credentials("right");
        sessions = plane.sessions(plane.node(RIGHT, own), TestPlane.ignore());
        var forwarder = new Forwarder(
                Optional.of(TlsDialing.ofNode(own, NAMES)),
                _ -> Optional.of(plane.listener.address()),
                new CallBacks((_, _) -> {}));
        ConnectionConsumer none = (_, _) -> {};
        Gate gate = new ClusterGate(TestPlane.CLUSTER, TestPlane.TOKEN, _ -> new Gate.Verdict.Admitted(RIGHT));
        right = Listener.open(
                new Listener.Places(TestPlane.loopback(), Optional.empty()),
                new Listener.Services(gate, sessions, none, none, Optional.of(forwarder)),
                Optional.of(new TlsAnswering(own, NAMES)));
    }

    @AfterEach
    void close() {
        right.close();
        sessions.close();
        plane.close();
    }

    private Dialer.Dialed dialThroughRight(String certificate) throws Exception {
        return plane.node(THIRD, plane.authority.credentials(certificate))
                .dial(new PeerAddresses.Detour(RIGHT, right.address()), OPEN, PATIENCE);
    }

    @Test
    void aNodeReachesAnotherThroughAThird() throws Exception {
        Dialer.Dialed dialed = dialThroughRight("third");
        dialed.channel().close();
        assertEquals(LEFT, dialed.welcome().self());
    }

    @Test
    void theForwardingNodeChecksTheCertificateOfTheSender() {
        var refusal = assertThrows(RejectedException.class, () -> dialThroughRight("other"));
        assertEquals(RejectCode.CERTIFICATE_REFUSED, refusal.code());
    }

    @Test
    void aForwardedConnectionNeedsTheCertificateOfTheForwardingNode() {
        var tls = TlsDialing.ofNode(plane.authority.credentials("third"), NAMES);
        var dialer = new Dialer(TlsPlane.identity(THIRD), Optional.of(tls), Optional.of(RIGHT));
        var refusal =
                assertThrows(RejectedException.class, () -> dialer.dialOnce(plane.listener.address(), OPEN, PATIENCE));
        assertEquals(RejectCode.CERTIFICATE_REFUSED, refusal.code());
    }
}
