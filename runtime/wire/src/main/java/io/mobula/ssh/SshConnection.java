package io.mobula.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.ShellWords;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One login to a host, which all commands and programs of a cluster's folder share. It is a master process of OpenSSH
 * that stays in the background.
 *
 * <p>Failure: each {@link IOException} has the text that {@code ssh} or the remote command has printed.
 *
 * @param destination the host as {@code ssh} takes it, such as {@code ada@left}
 */
public record SshConnection(Path clusterFolder, String destination) {
    /** Whether {@code ssh} may ask on the terminal for a password, or about an unknown key. */
    public enum Prompts {
        ALLOWED,
        NEVER
    }

    private static final List<String> LOGIN_OPTIONS = List.of(
            "ControlMaster=auto",
            "ControlPersist=1h",
            // After a sleep of this machine, the dead connection must soon make room for a new one.
            "ServerAliveInterval=2",
            "ServerAliveCountMax=3",
            "StreamLocalBindUnlink=yes",
            // The user's settings for these are meant for interactive logins.
            "ClearAllForwardings=yes",
            "RemoteCommand=none",
            "ForwardAgent=no",
            "ForwardX11=no");

    /** Options that make {@code ssh} use the master or fail, but never log in by itself. */
    private static final List<String> MASTER_ONLY = List.of("-F", "/dev/null", "-o", "ProxyCommand=false");

    private static final String DEFAULT_TIMEOUT = "-oConnectTimeout=10";
    private static final Pattern USER_TIMEOUT = Pattern.compile("(?m)^connecttimeout \\d");
    private static final Pattern JUMP_HOST = Pattern.compile("(?m)^proxy(jump|command) ");

    private static final int SOCKET_NAME_LENGTH = 8;

    /** Logs in, unless the connection is open and answers. */
    public void open(Prompts prompts) throws IOException, InterruptedException {
        try {
            run(List.of("true"), InputStream.nullInputStream());
        } catch (IOException closed) {
            var options = new ArrayList<String>();
            LOGIN_OPTIONS.forEach(option -> options.add("-o" + option));
            if (prompts == Prompts.NEVER) options.add("-oBatchMode=yes");
            String settings = ssh(List.of("-G"), List.of(), InputStream.nullInputStream());
            if (needsDefaultTimeout(settings, prompts)) options.add(DEFAULT_TIMEOUT);
            ssh(options, List.of("true"), InputStream.nullInputStream());
        }
    }

    /**
     * The timeout includes the whole login at a jump host, where the user may have to type a second factor.
     *
     * @param settings the user's settings for the host, as {@code ssh -G} prints them
     */
    static boolean needsDefaultTimeout(String settings, Prompts prompts) {
        boolean mayJumpHostAsk =
                prompts == Prompts.ALLOWED && JUMP_HOST.matcher(settings).find();
        return !mayJumpHostAsk && !USER_TIMEOUT.matcher(settings).find();
    }

    /** Runs a command over the open connection, and returns all that it has printed. The host expands nothing in its words. */
    public String run(List<String> command, InputStream input) throws IOException, InterruptedException {
        return ssh(MASTER_ONLY, command, input);
    }

    /** Ends the connection with its tunnels, if it is open. */
    public void close() throws InterruptedException {
        try {
            askMaster("-O", "exit");
        } catch (IOException closed) {
            // There is nothing to end.
        }
    }

    /** Lets the open connection listen at {@code from}, unless it does so already. */
    void forward(String from, String to) throws IOException, InterruptedException {
        askMaster("-O", "forward", "-L", from + ":" + to);
    }

    /** The socket for this purpose. Its name is a hash, because the whole path may have only about 100 bytes. */
    Path socket(String purpose) {
        UUID hash = UUID.nameUUIDFromBytes((destination + " " + purpose).getBytes(UTF_8));
        return sockets().resolve(hash.toString().substring(0, SOCKET_NAME_LENGTH));
    }

    /** The same socket as an argument. It is relative, because {@code ssh} would interpret '%' and ':' in the folder. */
    String socketArgument(String purpose) {
        return "./" + socket(purpose).getFileName();
    }

    private Path sockets() {
        return clusterFolder.resolve("ssh");
    }

    private void askMaster(String... request) throws IOException, InterruptedException {
        ssh(Stream.concat(MASTER_ONLY.stream(), Stream.of(request)).toList(), List.of(), InputStream.nullInputStream());
    }

    private String ssh(List<String> options, List<String> command, InputStream input)
            throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of("ssh", "-T", "-S", socketArgument("master")));
        words.addAll(options);
        words.addAll(List.of("--", destination));
        command.forEach(word -> words.add(ShellWords.quote(word)));
        Files.createDirectories(
                sockets(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        // A pipe would not end, because the master and its ProxyCommand can inherit it.
        Path output = Files.createTempFile(sockets(), "output", "");
        try (InputStream printed = Files.newInputStream(output)) {
            int exitCode = feedAndAwait(start(words, output), input);
            String text = new String(printed.readAllBytes(), UTF_8).strip();
            if (exitCode != 0) throw new IOException(text.isEmpty() ? "ssh ended with exit code " + exitCode : text);
            return text;
        }
    }

    private Process start(List<String> words, Path output) throws IOException {
        try {
            return new ProcessBuilder(words)
                    .directory(sockets().toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        } finally {
            Files.delete(output); // now, because this JVM may end before ssh does
        }
    }

    private static int feedAndAwait(Process process, InputStream input) throws IOException, InterruptedException {
        try {
            try (OutputStream toProcess = process.getOutputStream()) {
                input.transferTo(toProcess);
            } catch (IOException broken) {
                if (process.waitFor() == 0) throw broken; // otherwise its output has the better reason
            }
            return process.waitFor();
        } finally {
            process.destroy();
        }
    }
}
