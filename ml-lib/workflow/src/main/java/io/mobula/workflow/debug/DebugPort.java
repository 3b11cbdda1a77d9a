package io.mobula.workflow.debug;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A port on the loopback address that admits only processes of this user. A debugger can run any code in its JVM, and
 * its protocol has no login.
 */
public final class DebugPort implements AutoCloseable {
    public static final String HOST = "127.0.0.1";

    private static final List<Path> SOCKET_TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));

    private final ServerSocket server;

    /** @param port 0 for any free one */
    public DebugPort(int port) throws IOException {
        server = new ServerSocket(port, 0, InetAddress.ofLiteral(HOST));
    }

    public int number() {
        return server.getLocalPort();
    }

    /** Waits for a connection of this user, and closes those of others. */
    public Socket accept() throws IOException, InterruptedException {
        while (true) {
            Socket socket = server.accept();
            if (comesFromThisUser(socket)) return socket;
            socket.close();
        }
    }

    private static boolean comesFromThisUser(Socket socket) throws IOException, InterruptedException {
        if (!socket.getInetAddress().equals(socket.getLocalAddress())) return false;
        if (!Files.exists(SOCKET_TABLES.getFirst())) return isListedByLsof(socket);
        String user = Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString();
        for (Path table : SOCKET_TABLES)
            if (Files.exists(table) && lists(Files.readAllLines(table), socket.getPort(), socket.getLocalPort(), user))
                return true;
        return false;
    }

    /** Whether a table of Linux has an established connection of this user between these ports of {@link #HOST}. */
    static boolean lists(List<String> table, int fromPort, int toPort, String user) {
        String wanted = " *\\d+: \\w*0100007F:%04X \\w*0100007F:%04X 01 \\S+ \\S+ \\S+ +%s .*"
                .formatted(fromPort, toPort, user);
        return table.stream().anyMatch(line -> line.matches(wanted));
    }

    private static boolean isListedByLsof(Socket socket) throws IOException, InterruptedException {
        String user = System.getProperty("user.name");
        Process lsof = new ProcessBuilder("lsof", "-nP", "-Fn", "-a", "-u", user, "-iTCP:" + socket.getPort())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var names = lsof.inputReader()) {
            String wanted = "n" + HOST + ":" + socket.getPort() + "->" + HOST + ":" + socket.getLocalPort();
            return names.lines().toList().contains(wanted);
        } finally {
            lsof.waitFor();
        }
    }

    /** Passes bytes on in both directions, in the background, until one side closes. */
    public static void join(Socket one, Socket other) throws IOException {
        one.setTcpNoDelay(true);
        other.setTcpNoDelay(true);
        carry(one, other);
        carry(other, one);
    }

    private static void carry(Socket from, Socket to) {
        Thread.ofVirtual().name("mobula-debugger").start(() -> {
            try (from;
                    to) {
                from.getInputStream().transferTo(to.getOutputStream());
            } catch (IOException detached) {
                // The step continues without the debugger.
            }
        });
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
