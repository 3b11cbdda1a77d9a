package io.mobula.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A machine for containers, with its own processes, mounts, control groups and network; see {@code machine.sh}. It needs
 * root. Its commands are scripts for bash. They run in the machine's folder, and see the other files of the host.
 */
public final class Machine implements AutoCloseable {
    /** The machine's address on the bridge that its containers share. */
    static final String ADDRESS = "10.77.0.1";

    private final Path folder;
    private final Process init;
    private final Map<Process, Path> serverLogs = new LinkedHashMap<>();

    public Machine(Path folder) throws IOException {
        this.folder = folder;
        copyResources("machine.sh", "containers.conf");
        init = onHost("bash", "machine.sh").start();
        String answer = init.inputReader().readLine();
        if (!"ready".equals(answer)) {
            close();
            throw new IOException("Could not make the namespaces: " + answer);
        }
    }

    public Path folder() {
        return folder;
    }

    /** Returns the output, or throws with it. */
    @CanIgnoreReturnValue
    public String run(String script) throws IOException, InterruptedException {
        Result result = attempt(script);
        if (result.exitCode() != 0) throw new IOException(script + ": " + result.output());
        return result.output();
    }

    /** Repeats the script until it succeeds with such an output. The test's timeout ends the wait. */
    public void await(String script, Predicate<String> isReached) throws IOException, InterruptedException {
        Result last = attempt(script);
        try {
            while (last.exitCode() != 0 || !isReached.test(last.output())) {
                for (var server : serverLogs.entrySet())
                    if (!server.getKey().isAlive())
                        throw new IOException("A server has ended: " + Files.readString(server.getValue()));
                Thread.sleep(2_000);
                last = attempt(script);
            }
        } catch (InterruptedException timeout) {
            throw new AssertionError(script + " still prints: " + last.output(), timeout);
        }
    }

    /** Starts a server, whose output goes to PROGRAM.log. Line breaks in the command count as spaces. */
    void serve(String command) throws IOException {
        watch(command.split("\\s", 2)[0], inside("exec " + command.replace('\n', ' ')));
    }

    /** Returns a port on the host's loopback that leads to this port of the machine. */
    int publish(int port) throws IOException {
        int published;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            published = socket.getLocalPort();
        }
        serve("socat UNIX-LISTEN:%1$d.socket,fork TCP:127.0.0.1:%1$d".formatted(port));
        watch("relay", onHost("socat", "TCP-LISTEN:" + published + ",bind=127.0.0.1,fork", "UNIX:" + port + ".socket"));
        return published;
    }

    void copyResources(String... names) throws IOException {
        for (String name : names) {
            try (InputStream resource = Machine.class.getResourceAsStream(name)) {
                Files.copy(resource, folder.resolve(name));
            }
        }
    }

    private record Result(int exitCode, String output) {}

    /** The output goes through a file, because a timeout cannot interrupt the read of a pipe. */
    private Result attempt(String script) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "output", "");
        int exitCode = inside(script).redirectOutput(output.toFile()).start().waitFor();
        var result = new Result(exitCode, new String(Files.readAllBytes(output), UTF_8).strip());
        Files.delete(output);
        return result;
    }

    private void watch(String name, ProcessBuilder server) throws IOException {
        Path log = folder.resolve(name + ".log");
        serverLogs.put(server.redirectOutput(log.toFile()).start(), log);
    }

    private ProcessBuilder inside(String script) {
        return onHost("sh", "enter", "bash", "-eo", "pipefail", "-c", script);
    }

    /** Without the user's variables, which may name a real cluster or a proxy. */
    private ProcessBuilder onHost(String... words) {
        var builder = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        Map<String, String> variables = builder.environment();
        variables.clear();
        variables.put("PATH", System.getProperty("tests.kubernetes", "/usr/local/bin") + ":/usr/sbin:/usr/bin");
        variables.put("HOME", folder.toString());
        variables.put("KUBECONFIG", folder.resolve("config").toString());
        variables.put("CONTAINERS_CONF", folder.resolve("containers.conf").toString());
        return builder;
    }

    @Override
    public void close() throws IOException {
        init.getOutputStream().close();
        init.onExit().join();
        for (Process server : serverLogs.keySet())
            server.destroyForcibly().onExit().join();
    }
}
