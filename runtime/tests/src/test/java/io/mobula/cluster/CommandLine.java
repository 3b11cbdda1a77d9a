package io.mobula.cluster;

import io.mobula.cli.Main;
import io.mobula.cli.Services;
import io.mobula.cli.text.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One run of the {@code mobula} command, without a terminal. */
final class CommandLine implements AutoCloseable {
    /** Long enough to drain and restart all nodes, one after the other. */
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private final Process process;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<Thread> readers;

    private CommandLine(Process process) {
        this.process = process;
        readers = List.of(reader(process.getInputStream(), out), reader(process.getErrorStream(), err));
    }

    /**
     * Starts the command in a new JVM.
     *
     * @param command the first word, before the options that name the cluster
     */
    static CommandLine start(LocalCluster cluster, String command, String... arguments) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(Product.command().running(Main.class.getName(), words(cluster, command, arguments)));
        builder.environment().keySet().removeIf(name -> name.startsWith("MOBULA_"));
        Process process = builder.start();
        process.getOutputStream().close();
        return new CommandLine(process);
    }

    private static List<String> words(LocalCluster cluster, String command, String... arguments) {
        List<String> place = List.of("--dir", cluster.dir().toString(), "--address", cluster.address());
        boolean grouped = command.equals("cluster"); // its options follow the second word
        return Stream.of(List.of(command), grouped ? List.of(arguments) : place, grouped ? place : List.of(arguments))
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Runs the command and checks its exit code. Returns its output, or its error message if it failed. Only {@code
     * submit} gets a new JVM, because it installs signal handlers.
     */
    static String run(LocalCluster cluster, int expectedCode, String command, String... arguments) throws Exception {
        Ended ended = command.equals("submit")
                ? inItsOwnJvm(cluster, command, arguments)
                : here(words(cluster, command, arguments));
        if (ended.code() != expectedCode)
            throw new AssertionError(command + " " + List.of(arguments) + " ended with " + ended.code() + ", expected "
                    + expectedCode + ":\n" + ended.out() + ended.err());
        return ended.code() == 0 || command.equals("submit") ? ended.out() : ended.err();
    }

    private record Ended(int code, String out, String err) {}

    private static Ended inItsOwnJvm(LocalCluster cluster, String command, String... arguments) throws Exception {
        try (CommandLine line = start(cluster, command, arguments)) {
            return new Ended(line.await(), line.out(), line.err());
        }
    }

    /**
     * Runs the command in this JVM. Also captures standard output, to which commands copy the output of jobs directly.
     */
    private static Ended here(List<String> words) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var console = Console.plain(
                new OutputStreamWriter(out, StandardCharsets.UTF_8),
                new OutputStreamWriter(err, StandardCharsets.UTF_8));
        PrintStream usual = System.out;
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        try {
            int code = Main.run(Services.installed(), console, words.toArray(String[]::new));
            return new Ended(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(usual);
        }
    }

    private static Thread reader(InputStream from, ByteArrayOutputStream into) {
        return Thread.ofVirtual().start(() -> {
            try {
                byte[] buffer = new byte[8192];
                for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                    synchronized (into) {
                        into.write(buffer, 0, count);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    int await() throws InterruptedException {
        if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS))
            throw new AssertionError("It has not ended:\n" + out() + err());
        for (Thread reader : readers) reader.join();
        return process.exitValue();
    }

    String out() {
        synchronized (out) {
            return out.toString(StandardCharsets.UTF_8);
        }
    }

    String err() {
        synchronized (err) {
            return err.toString(StandardCharsets.UTF_8);
        }
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
