package io.mobula.ssh;

import io.mobula.system.Threads;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Leads to one port of a host through SSH. Each use opens it again if it has ended, so no process has to watch it. */
public record Tunnel(SshConnection connection, String host, int port) {
    /** The address at which {@link #listenOnLoopback} listens. */
    public static final String LOOPBACK = "127.0.0.1";

    /** The local ports lie above those of local nodes, and below those of outgoing connections. */
    private static final int FIRST_LOCAL_PORT = 30_000;

    private static final int LOCAL_PORTS = 2_000;
    private static final int MAX_PORT_TRIES = 10;

    /** The latest login of each connection. It goes on when a caller's time is up, so that a later call finds it done. */
    private static final Map<SshConnection, Future<?>> LOGINS = new ConcurrentHashMap<>();

    /** Connects through a Unix socket that only this user can open. If nobody listens at the host, the channel just ends. */
    public SocketChannel connect(long deadlineNanos) throws IOException, InterruptedException {
        var socket = UnixDomainSocketAddress.of(connection.socket(target()));
        try {
            return SocketChannel.open(socket);
        } catch (IOException notForwarded) {
            try {
                connection.forward(connection.socketArgument(target()), target());
            } catch (IOException notLoggedIn) {
                awaitLogin(deadlineNanos);
                connection.forward(connection.socketArgument(target()), target());
            }
            return SocketChannel.open(socket);
        }
    }

    /** Returns a local port for HTTP clients. It is the same each time unless it is taken, so open pages keep working. */
    public int listenOnLoopback() throws IOException, InterruptedException {
        connection.open(SshConnection.Prompts.NEVER);
        int first = FIRST_LOCAL_PORT + Math.floorMod(target().hashCode(), LOCAL_PORTS);
        for (int local = first; ; local++) {
            try {
                connection.forward(LOOPBACK + ":" + local, target());
                return local;
            } catch (IOException taken) {
                if (local + 1 == first + MAX_PORT_TRIES) throw taken;
            }
        }
    }

    private String target() {
        return "[" + host + "]:" + port;
    }

    private void awaitLogin(long deadlineNanos) throws IOException, InterruptedException {
        Future<?> login = LOGINS.compute(connection, (_, last) -> last == null || last.isDone() ? startLogin() : last);
        try {
            login.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            throw new SocketTimeoutException("ssh has not logged in to " + connection.destination() + " in time");
        } catch (ExecutionException failed) {
            throw new IOException(
                    "ssh cannot open the tunnel (%s). If it must ask you something, run `mobula cluster up`"
                            .formatted(failed.getCause().getMessage()),
                    failed);
        }
    }

    private Future<?> startLogin() {
        var login = new FutureTask<>(() -> {
            connection.open(SshConnection.Prompts.NEVER);
            return connection;
        });
        Threads.daemon("mobula-ssh-login").start(login);
        return login;
    }
}
