package io.mobula.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.MethodFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs one test class for each line that it reads from a socket. All classes share one session of JUnit, and so its
 * clusters.
 *
 * <p>A line has three fields, separated by tabs: the class, a regular expression for the names of its methods, and a tag
 * expression. {@link Reporter} writes the answer. The standard streams stay free for the tests and their processes.
 */
public final class Runner {
    private Runner() {}

    /** @param arguments the path of the socket, and the class path of the tests */
    public static void main(String[] arguments) {
        // Tests start processes with this class path, and send it to clusters. Neither needs the runner.
        System.setProperty("java.class.path", arguments[1]);
        int exitCode = 0;
        try {
            serve(UnixDomainSocketAddress.of(arguments[0]));
        } catch (IOException | RuntimeException | Error failed) {
            failed.printStackTrace();
            exitCode = 1;
        }
        System.exit(exitCode); // A test may have left a thread.
    }

    private static void serve(UnixDomainSocketAddress address) throws IOException {
        try (SocketChannel socket = SocketChannel.open(address);
                LauncherSession session = LauncherFactory.openSession()) {
            var requests = new BufferedReader(Channels.newReader(socket, UTF_8));
            var answers = new PrintWriter(Channels.newOutputStream(socket), true, UTF_8);
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                var reporter = new Reporter();
                session.getLauncher().execute(request(line.split("\t", -1)), reporter);
                Thread.interrupted(); // An interrupt that a test has left would close the socket.
                reporter.lines().forEach(answers::println);
                answers.println();
            }
        }
    }

    private static LauncherDiscoveryRequest request(String[] fields) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(fields[0]))
                .filters(
                        MethodFilter.includeMethodNamePatterns(".*#(" + fields[1] + ")"),
                        TagFilter.includeTags(fields[2]))
                .build();
    }
}
