package io.mobula.bench;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.cli.cluster.JvmCommand;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process started for a measurement. It ends at the latest when it is closed. */
final class ChildProcess implements AutoCloseable {
    /** Time that a process has to end before it is killed. */
    private static final Duration END_LIMIT = Duration.ofSeconds(20);

    /** Flags for a heap of fixed size. A heap that grows during the measurement makes the results vary. */
    private static final List<String> MEASURED_FLAGS = List.of("-Xms3g", "-Xmx3g", "-Xmn700m", "-XX:+UseSerialGC");

    private static final List<String> COMMAND_FLAGS = JvmCommand.small().flags();

    /** Time that a whole program may take. */
    private static final Duration RUN_LIMIT = Duration.ofMinutes(20);

    private static final Pattern SETTINGS_OF_SYSTEMS =
            Pattern.compile("(MOBULA_|HZ_|IGNITE_|RAY_|DAFT_|TEMPORAL_|DBOS|PG|OTEL_).*|(?i).*_proxy");

    private static final int SHOWN_LINES = 20;

    private final Process process;

    /** The file with its standard error. Empty if that goes to the terminal. */
    private final Optional<Path> log;

    private ChildProcess(Process process, Optional<Path> log) {
        this.process = process;
        this.log = log;
    }

    /** Starts a class of the benchmarks with a heap of fixed size. */
    static ChildProcess java(Class<?> main, Map<String, String> environment, String... arguments) throws IOException {
        return java(MEASURED_FLAGS, main.getName(), environment, arguments);
    }

    /** Starts a class of the benchmarks or a source file as a user would, without flags for the heap. */
    static ChildProcess plain(String main, Map<String, String> environment, String... arguments) throws IOException {
        return java(List.of(), main, environment, arguments);
    }

    /** Starts a program with {@code mobula run}, from the clone in this folder. */
    static ChildProcess run(
            Path root, String classPath, String main, Map<String, String> environment, String... arguments)
            throws IOException {
        var command = new ArrayList<>(List.of(root.resolve("mobula").toString(), "run", "-cp", classPath, main));
        command.addAll(List.of(arguments));
        command.addAll(0, List.of("env", "MOBULA_WARM=off")); // each measured run gets a new JVM
        return start(command, environment);
    }

    private static ChildProcess java(
            List<String> flags, String main, Map<String, String> environment, String... arguments) throws IOException {
        return start(System.getProperty("java.class.path"), Optional.empty(), flags, main, environment, arguments);
    }

    /** Starts any command in a folder. It does not inherit settings of a measured system, which could name a cloud, a collector or a proxy. Its standard error is shown only if it fails. */
    static ChildProcess isolated(List<String> command, Map<String, String> environment, Path folder)
            throws IOException {
        Path log = Files.createTempFile("mobula-bench", ".log");
        log.toFile().deleteOnExit();
        var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectError(log.toFile());
        builder.environment().keySet().removeIf(SETTINGS_OF_SYSTEMS.asMatchPredicate());
        builder.environment().putAll(environment);
        return new ChildProcess(builder.start(), Optional.of(log));
    }

    /** Runs any command to its end, and returns the last line of its output. Throws with the last lines if it fails. */
    static String lastLineOf(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> output = process.inputReader().lines().toList();
        if (process.waitFor() == 0) return output.isEmpty() ? "" : output.getLast();
        throw new IOException(String.join(" ", command) + " failed: "
                + String.join("\n", output.subList(Math.max(0, output.size() - 5), output.size())));
    }

    /** Starts the {@code mobula} command with the flags that {@code cluster up} gives its supervisor. */
    static ChildProcess command(Map<String, String> environment, String... arguments) throws IOException {
        String classPath = productClassPath();
        Optional<Path> cache = JvmCommand.Cache.COMMAND.beside(classPath);
        return start(classPath, cache, COMMAND_FLAGS, "io.mobula.cli.Main", environment, arguments);
    }

    private static ChildProcess start(
            String classPath,
            Optional<Path> cache,
            List<String> flags,
            String main,
            Map<String, String> environment,
            String... arguments)
            throws IOException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        return start(new JvmCommand(java, classPath, cache, flags).running(main, List.of(arguments)), environment);
    }

    private static ChildProcess start(List<String> command, Map<String, String> environment) throws IOException {
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().removeIf(name -> name.startsWith("MOBULA_"));
        builder.environment().putAll(environment);
        return new ChildProcess(builder.start(), Optional.empty());
    }

    /** The class path without the benchmarks, so that nodes run exactly the released classes. */
    static String productClassPath() {
        Path own;
        try {
            own = Path.of(ChildProcess.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("Cannot find the folder of the benchmark classes", e);
        }
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).toAbsolutePath().equals(own))
                .collect(Collectors.joining(File.pathSeparator));
    }

    ProcessHandle process() {
        return process.toHandle();
    }

    /** Writes a line to the process's standard input. */
    void send(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    /** Reads the next line of the process's output; empty at the end of the output. */
    Optional<String> line() throws IOException {
        return Optional.ofNullable(process.inputReader().readLine());
    }

    /** Reads until a line that holds this text, and returns it. */
    String lineWith(String text) throws IOException {
        var output = new StringBuilder();
        for (Optional<String> line = line(); line.isPresent(); line = line()) {
            if (line.get().contains(text)) return line.get();
            output.append(line.get()).append('\n');
        }
        throw failure("A process ended before it printed '" + text + "'. Its output:\n" + output);
    }

    /** Adds the repeats that the process prints to the results, until the process ends. Closes it in any case. */
    void measureInto(Results results) throws IOException, InterruptedException {
        try (this) {
            for (Optional<String> line = line(); line.isPresent(); line = line()) results.addLine(line.get());
            int code = process.waitFor();
            if (code != 0) throw failure("A measuring process ended with exit code " + code + ".");
        }
    }

    /** Closes the process's standard input and waits for its end. Returns the rest of its output, which must fit into a pipe. Closes it in any case, and throws if it fails. */
    @CanIgnoreReturnValue
    List<String> finish() throws IOException, InterruptedException {
        try (this) {
            process.getOutputStream().close();
            if (!process.waitFor(RUN_LIMIT))
                throw failure("A program has not ended within " + RUN_LIMIT.toMinutes() + " minutes.");
            if (process.exitValue() != 0) throw failure("A program ended with exit code " + process.exitValue() + ".");
            return process.inputReader().lines().toList();
        }
    }

    /** The lines that an {@link #isolated} process has written to its standard error. */
    List<String> errors() throws IOException {
        return log.isEmpty()
                ? List.of()
                : new String(Files.readAllBytes(log.get()), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
    }

    /** An exception with this message, and the last of the {@link #errors}. */
    IOException failure(String message) throws IOException {
        List<String> lines = errors();
        List<String> last = lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
        return new IOException(last.isEmpty() ? message : message + " Its last lines:\n" + String.join("\n", last));
    }

    /** Closes the process's standard input, which asks it to end. Kills it if it does not end in time. */
    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        try {
            if (process.waitFor(END_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }
}
