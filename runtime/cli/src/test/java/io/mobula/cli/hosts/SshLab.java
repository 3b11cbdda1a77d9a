package io.mobula.cli.hosts;

import static io.mobula.api.spi.ShellWords.quote;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * A laptop, and hosts that it reaches over SSH. The script {@code ssh-lab} makes them from Linux namespaces.
 *
 * <p>The laptop sees the files of this machine, and has a new home folder. It has the command {@code mobula}, and the
 * Java and the Python of the tests. Its Python can import {@code mobula}. {@code $PRODUCT} is the clone.
 *
 * <p>A host has its own files, processes, variables and name. It has sshd, BusyBox and the C and C++ libraries, but no
 * bash, Java, Python or uv. Its user is {@code ada}. No machine has a route out of the lab, so none reaches a package
 * index.
 *
 * <p>Scripts on the laptop can cause faults. For the host {@code a}, {@code on a COMMAND} runs a command as its root,
 * {@code $LAB/a} is its root folder, and {@code to-a} is its network link. The laptop also sees the host's processes.
 *
 * <p>Thread safety: one thread at a time. Several labs can run at once.
 */
public final class SshLab implements AutoCloseable {
    private static final String END = "ssh-lab exit code: ";
    private static final int POLL_MILLIS = 20;

    private final Process shell;

    private SshLab(Process shell) {
        this.shell = shell;
    }

    /** Starts these hosts, at 10.78.0.1 and so on. Skips the test without root, or without {@code tests.product}. */
    public static SshLab start(String... hosts) throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "sshd needs root");
        String classPath = System.getProperty("tests.product", "");
        assumeTrue(!classPath.isEmpty(), "Name the product's jars with -Dtests.product=CLASS_PATH");
        Path product = Path.of(classPath.split(":", 2)[0], "../../..").normalize();
        Path script = Files.createTempFile("ssh-lab", ".sh"); // The resource may lie in a jar.
        script.toFile().deleteOnExit();
        try (InputStream resource = SshLab.class.getResourceAsStream("ssh-lab")) {
            Files.copy(resource, script, REPLACE_EXISTING);
        }
        var builder = new ProcessBuilder("bash", script.toString(), product.toString(), "bash");
        Map<String, String> variables = builder.environment();
        variables.keySet().retainAll(Set.of("PATH"));
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("LAB_HOSTS", String.join(" ", hosts));
        var lab = new SshLab(builder.redirectErrorStream(true).start());
        lab.succeeds("true"); // waits for the hosts
        return lab;
    }

    /** Gives each host a {@code python3} of the laptop's minor version, with only the standard library. */
    public void installPython(String... hosts) throws IOException {
        for (String host : hosts) succeeds("install-python " + host);
    }

    /** Gives each host a JDK, as {@code java} on its {@code PATH}. */
    public void installJava(String... hosts) throws IOException {
        for (String host : hosts) succeeds("install-java " + host);
    }

    /** Lets the laptop reach only port 22 of the hosts. The hosts still reach each other. */
    public void allowOnlySsh() throws IOException {
        succeeds("only-ssh");
    }

    /** Writes a file and its folders on the laptop. The path is relative to the home folder. */
    public void save(String path, String text) throws IOException {
        succeeds("printf %%s %s | install -D -m 644 /dev/stdin %s".formatted(quote(text), quote(path)));
    }

    /**
     * Runs a bash script in the laptop's home folder, with {@code set -e}. Its variables end with it.
     *
     * @return the output and the errors, which must contain the expected texts
     */
    public String succeeds(String script, String... expected) throws IOException {
        return run(script, 0, expected);
    }

    /** Like {@link #succeeds}, but logs in to the host, and runs the script in its POSIX shell. */
    public String succeedsOn(String host, String script, String... expected) throws IOException {
        return succeeds("ssh " + host + " " + quote("set -e; " + script), expected);
    }

    /** Like {@link #succeeds}, but the exit code must be 1. */
    public String fails(String script, String... expected) throws IOException {
        return run(script, 1, expected);
    }

    /** Repeats the script on the laptop until it succeeds, for at most four minutes. */
    public void await(String script) throws IOException {
        succeeds("SECONDS=0; until " + script + "; do ((SECONDS < 240)); sleep 2; done");
    }

    private String run(String script, int exitCode, String... expected) throws IOException {
        System.out.println("$ " + script);
        shell.outputWriter(UTF_8)
                .append("(set -e; cd; eval " + quote(script) + ") </dev/null; echo " + END + "$?\n")
                .flush();
        String[] answer = readAnswer().split(END, 2);
        String output = answer[0];
        System.out.print(output);
        String transcript = "$ " + script + "\n" + output;
        assertEquals(exitCode, Integer.parseInt(answer[1].strip()), transcript);
        for (String text : expected) assertTrue(output.contains(text), "No '" + text + "' in " + transcript);
        return output;
    }

    /** Reads up to the line with the exit code. It polls, because a test's timeout cannot interrupt a blocked read. */
    private String readAnswer() throws IOException {
        BufferedReader printed = shell.inputReader(UTF_8);
        var answer = new StringBuilder();
        try {
            for (int lineStart = 0; ; ) {
                while (!printed.ready() && shell.isAlive()) Thread.sleep(POLL_MILLIS);
                int next = printed.read();
                assertTrue(next >= 0, () -> "The lab has ended:\n" + answer);
                answer.append((char) next);
                if (next != '\n') continue;
                if (answer.indexOf(END, lineStart) >= 0) return answer.toString();
                lineStart = answer.length();
            }
        } catch (InterruptedException interrupted) {
            close(); // The next script would get the output of this one.
            Thread.currentThread().interrupt();
            throw new AssertionError("The script did not end. It has printed:\n" + answer, interrupted);
        }
    }

    /** Kills all processes of the laptop and the hosts, and deletes their folders. */
    @Override
    public void close() {
        shell.children().forEach(unshare -> unshare.children().forEach(ProcessHandle::destroyForcibly));
        shell.onExit().join();
    }
}
