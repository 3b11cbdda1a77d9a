package io.mobula.cli.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.ShellWords;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.ssh.SshConnection;
import io.mobula.system.CommandFailed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Calls the functions of host.sh, and programs, in the folder of one host's node. Failures are {@link CommandFailed}. */
final class HostShell {
    private static final String FUNCTIONS = readFunctions();
    private static final Pattern ANSWER = Pattern.compile("(?m)^mobula:([^=\\n]+)=(.*)$");
    private static final int CLUSTER_ID_LENGTH = 8;
    private static final Duration STOP_LIMIT = Duration.ofMinutes(1);

    private final HostEntry entry;
    private final SshConnection connection;

    /** Relative to the home folder. It has the node's name, because hosts may share their home folder. */
    private final String folder;

    HostShell(HostEntry entry, ClusterFolder local, UUID cluster) {
        this.entry = entry;
        connection = new SshConnection(local.dir(), entry.destination());
        folder = ".mobula-hosts/" + cluster.toString().substring(0, CLUSTER_ID_LENGTH) + "/" + entry.name();
    }

    HostEntry entry() {
        return entry;
    }

    String name() {
        return entry.name();
    }

    /** The node's folder as {@code scp} takes it, for messages. */
    String place() {
        return entry.destination() + ":" + folder;
    }

    void logIn(SshConnection.Prompts prompts) throws InterruptedException {
        try {
            connection.open(prompts);
        } catch (IOException failed) {
            throw new CommandFailed(
                    "%s%nCheck that `ssh %s` works.".formatted(failed.getMessage(), entry.destination()), failed);
        }
    }

    void logOut() throws InterruptedException {
        connection.close();
    }

    HostFacts inspect() throws InterruptedException {
        Instant asked = Instant.now();
        return HostFacts.of(ask(List.of("inspect")), asked, Instant.now());
    }

    void stopNode() throws InterruptedException {
        run(List.of("stop", Long.toString(STOP_LIMIT.toSeconds())));
    }

    /** Writes these texts to their paths. Returns whether a file has changed. */
    boolean put(Map<String, String> files) throws InterruptedException {
        var calls = new ArrayList<List<String>>();
        files.forEach((path, text) -> calls.add(List.of("put", path, text)));
        return answers(execute(calls)).containsKey("changed");
    }

    /** Unpacks a bundle. It gets its name only when it is whole. */
    void unpack(String bundle, InputStream archive) throws InterruptedException {
        run(List.of("begin_bundle", bundle));
        try {
            execute(List.of("tar", "-xozf", "-", "-C", folder + "/bundles/" + bundle + ".part"), archive);
        } catch (CommandFailed failed) {
            throw discard(bundle, failed);
        }
        run(List.of("finish_bundle", bundle));
    }

    /** {@code df} may not show a user's quota. A part that has filled the quota would stop the user's other programs. */
    private CommandFailed discard(String bundle, CommandFailed cause) throws InterruptedException {
        try {
            run(List.of("discard_bundle", bundle));
        } catch (CommandFailed disconnected) {
            return cause; // the next copy deletes the part
        }
        return new CommandFailed(
                "%s%nIf your disk quota is full, make ~/.mobula-hosts a link to a larger disk."
                        .formatted(cause.getMessage()),
                cause);
    }

    /** Returns all that the call prints. */
    String run(List<String> call) throws InterruptedException {
        return execute(List.of(call));
    }

    /** Returns the values that the call passes to {@code answer}. */
    Map<String, String> ask(List<String> call) throws InterruptedException {
        return answers(run(call));
    }

    /** A script that makes these calls in this folder. */
    static String script(String folder, List<List<String>> calls) {
        return Stream.concat(Stream.of(List.of("enter", folder)), calls.stream())
                .map(words -> words.stream().map(ShellWords::quote).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(
                        "\n", FUNCTIONS + "{\n", "\n}\n")); // a cut script lacks the brace, and does nothing
    }

    static Map<String, String> answers(String output) {
        var answers = new HashMap<String, String>();
        ANSWER.matcher(output).results().forEach(answer -> answers.put(answer.group(1), answer.group(2)));
        return answers;
    }

    /** The script goes to standard input, where neither the login shell nor a list of processes sees it. */
    private String execute(List<List<String>> calls) throws InterruptedException {
        return execute(
                List.of("sh"), new ByteArrayInputStream(script(folder, calls).getBytes(UTF_8)));
    }

    private String execute(List<String> command, InputStream input) throws InterruptedException {
        try {
            return connection.run(command, input);
        } catch (IOException failed) {
            throw new CommandFailed(
                    ANSWER.matcher(String.valueOf(failed.getMessage()))
                            .replaceAll("")
                            .strip(),
                    failed);
        }
    }

    private static String readFunctions() {
        try (InputStream text = Objects.requireNonNull(HostShell.class.getResourceAsStream("host.sh"))) {
            return new String(text.readAllBytes(), UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
