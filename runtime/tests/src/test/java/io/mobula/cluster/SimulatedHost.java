package io.mobula.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A machine of a {@link RoutedNetwork}, made of Linux namespaces: it has its own network, process ids and shared
 * memory. The namespaces have no names, and end with all their processes when this host is closed or this JVM ends.
 */
final class SimulatedHost implements AutoCloseable {
    /** JVMs keep files under their process ids in these folders, and the hosts use the same ids. */
    private static final String FIRST_PROCESS = """
            set -e
            mkdir -p /tmp/hsperfdata_root
            mount -t tmpfs -o mode=755 none /tmp/hsperfdata_root
            mount -t tmpfs none /dev/shm
            ip link set lo up
            echo ready
            read -r _
            """;

    /** The state of a connected socket in {@code /proc/net/tcp}. */
    private static final String ESTABLISHED = "01";

    private final int number;
    private final Process holder;
    private final long pid;

    SimulatedHost(int number) throws IOException {
        this.number = number;
        holder = new ProcessBuilder(
                        "unshare", "--net", "--pid", "--mount-proc", "--kill-child", "bash", "-c", FIRST_PROCESS)
                .redirectErrorStream(true)
                .start();
        String answer = holder.inputReader().readLine();
        if (!"ready".equals(answer)) throw new IOException("A host could not be created: " + answer);
        pid = holder.children().findFirst().orElseThrow().pid();
    }

    int number() {
        return number;
    }

    String address() {
        return RoutedNetwork.address(number, 2);
    }

    /** The id of a process in this host's namespaces, as this JVM sees it. */
    long pid() {
        return pid;
    }

    /** The command that runs {@code command} on this host. */
    List<String> running(List<String> command) {
        var all = new ArrayList<>(List.of(
                "nsenter",
                "--target=" + pid,
                "--net",
                "--pid",
                "--mount",
                "--wd=" + Path.of("").toAbsolutePath()));
        all.addAll(command);
        return all;
    }

    /** Runs shell commands on this host, and fails if one of them fails. */
    void shell(String script) {
        run(running(List.of("sh", "-ec", script)));
    }

    /** Runs a command and returns its output. Fails if the command fails. */
    static String run(List<String> command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) throw new AssertionError(command + " failed: " + output);
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Whether this host's connections to these ports carry data again. After a cut, TCP repeats its packets at growing
     * intervals, so a connection stays silent for some time although the network works.
     */
    boolean hasRecovered(int... ports) throws IOException {
        var sockets = new ArrayList<String>();
        for (String table : List.of("tcp", "tcp6")) {
            Path file = Path.of("/proc/" + pid + "/net/" + table);
            if (Files.exists(file)) Files.readAllLines(file).stream().skip(1).forEach(sockets::add);
        }
        for (String socket : sockets) {
            String[] columns = socket.strip().split("\\s+", -1);
            boolean repeats = columns[3].equals(ESTABLISHED) && Integer.parseInt(columns[6], 16) > 0;
            for (int port : ports) if (repeats && columns[2].endsWith(":%04X".formatted(port))) return false;
        }
        return true;
    }

    /** Kills all processes of this host, and waits for their end. */
    @Override
    public void close() {
        holder.children().forEach(ProcessHandle::destroyForcibly);
        holder.onExit().join();
    }
}
