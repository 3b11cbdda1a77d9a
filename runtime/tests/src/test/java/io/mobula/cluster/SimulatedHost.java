package io.mobula.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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

    /** Kills all processes of this host, and waits for their end. */
    @Override
    public void close() {
        holder.children().forEach(ProcessHandle::destroyForcibly);
        holder.onExit().join();
    }
}
