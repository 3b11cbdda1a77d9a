package io.mobula.probe;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;

/** Opens a TCP connection and closes it again without sending anything. */
public final class PortProbe {
    private PortProbe() {}

    public enum Answer {
        /** A process holds the port. The kernel accepts for it, even if it is not scheduled. */
        ACCEPTED,
        /** The machine answers that no process holds the port. */
        REFUSED,
        /** The machine is down or out of reach. */
        NONE
    }

    /** @param timeout at most a few seconds, because Java reports the system's own timeout like a refusal */
    public static Answer ask(String host, int port, Duration timeout) {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(host, port), (int) Math.max(1, timeout.toMillis()));
            return Answer.ACCEPTED;
        } catch (ConnectException refused) {
            return Answer.REFUSED;
        } catch (IOException unreachable) {
            return Answer.NONE;
        }
    }
}
