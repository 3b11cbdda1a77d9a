package io.mobula.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A JVM that runs test classes, one after the other. Its side is {@code io.mobula.runner.Runner}. */
final class TestJvm {
    private static final Duration MAX_END = Duration.ofMinutes(2);

    /** Classes with equal setups can share a JVM. */
    record Setup(String module, Kind kind, Set<Need> needs, List<String> properties) {
        private static final String LONG = "-Dtests.long=true";

        /** Integration tests have their own JVMs, so that a shared cluster starts once and ends early. */
        enum Kind {
            UNIT,
            INTEGRATION,
            SEARCH
        }

        static Setup of(TestClass test, Set<Need> needs, List<String> properties) {
            Kind kind = test.isIntegrationTest() ? Kind.INTEGRATION : Kind.UNIT;
            return new Setup(test.module(), test.isSearch() ? Kind.SEARCH : kind, needs, properties);
        }

        static List<String> withLongSizes(List<String> properties) {
            return Stream.concat(Stream.of(LONG), properties.stream())
                    .distinct()
                    .toList();
        }

        static boolean haveLongSizes(List<String> properties) {
            return properties.contains(LONG);
        }
    }

    private final Process process;
    private final SocketChannel socket;
    private final BufferedReader answers;
    private final Path output;

    private TestJvm(Process process, SocketChannel socket, Path output) {
        this.process = process;
        this.socket = socket;
        this.output = output;
        answers = new BufferedReader(Channels.newReader(socket, UTF_8));
    }

    /** @param java the command up to its main class, with a class path that has both the tests and the runner */
    static TestJvm start(Command java, String classPathOfTests) throws IOException {
        Path folder = Cleanup.temporaryFolder("tests");
        Path output = folder.resolve("output");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            var address = UnixDomainSocketAddress.of(folder.resolve("socket"));
            server.bind(address).configureBlocking(false);
            Process process = java.with("io.mobula.runner.Runner", address.getPath(), classPathOfTests)
                    .startWithLog(output);
            while (!Command.endsWithin(process, Duration.ofMillis(20))) {
                SocketChannel socket = server.accept();
                if (socket != null) return new TestJvm(process, socket, output);
            }
        }
        throw new Failure("The JVM of the tests has not started: " + new String(Files.readAllBytes(output), UTF_8));
    }

    /** Adds what the tests print to the log. Kills the JVM if they take longer than the limit. */
    Outcome run(Check.Tests tests, Path log, Duration limit) throws IOException {
        String request = String.join("\t", tests.test().className(), tests.methods(), tests.tags());
        try (var watchdog = new Watchdog(process, limit)) {
            Channels.newOutputStream(socket).write((request + "\n").getBytes(UTF_8));
            var lines = new ArrayList<String>();
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                if (line.isEmpty()) return Outcome.parse(lines);
                lines.add(line);
            }
            return Outcome.failure("The JVM of the tests " + watchdog.describeEnd());
        } finally {
            moveOutputTo(log);
        }
    }

    /** Lets the JVM stop the clusters that its tests have shared. Returns whether that has worked. */
    boolean end(Path log) throws IOException {
        socket.close();
        try (var _ = new Watchdog(process, MAX_END)) {
            return Command.exitCode(process) == 0;
        } finally {
            moveOutputTo(log);
        }
    }

    private void moveOutputTo(Path log) throws IOException {
        try (var stream = Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            Files.copy(output, stream);
        }
        Files.write(output, new byte[0]);
    }
}
