package io.mobula.cli.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Map;

/** A shell on the laptop of the script {@code ssh-lab}, with the hosts a to d. {@code $PRODUCT} is Mobula's folder. */
final class SshLab {
    private static final String END = "exit code: ";

    private final Process shell;

    SshLab(String classPath) throws IOException, URISyntaxException {
        Path script = Path.of(SshLab.class.getResource("ssh-lab").toURI());
        String product =
                Path.of(classPath.split(":", 2)[0], "../../..").normalize().toString();
        var builder = new ProcessBuilder("bash", script.toString(), product, "bash").redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "LAB_HOSTS", "a b c d", "PRODUCT", product, "JAVA_HOME", System.getProperty("java.home")));
        shell = builder.start();
    }

    /** Returns the output, which must contain the expected texts. */
    String succeeds(String script, String... expected) throws IOException {
        return run(script, 0, expected);
    }

    void fails(String script, String... expected) throws IOException {
        run(script, 1, expected);
    }

    /** Repeats the script until it succeeds. */
    void await(String script) throws IOException {
        succeeds("SECONDS=0; until " + script + "; do ((SECONDS < 240)); sleep 2; done");
    }

    private String run(String script, int exitCode, String... expected) throws IOException {
        shell.outputWriter(UTF_8)
                .append("(set -e; cd; " + script + "\n) </dev/null; printf '\\n" + END + "%d\\n' $?\n")
                .flush();
        BufferedReader lines = shell.inputReader(UTF_8);
        var output = new StringBuilder();
        String line = lines.readLine();
        for (; line != null && !line.startsWith(END); line = lines.readLine()) output.append(line + "\n");
        String transcript = "$ " + script + "\n" + output;
        System.out.print(transcript);
        assertEquals(END + exitCode, line, transcript);
        for (String text : expected) assertTrue(output.indexOf(text) >= 0, "No '" + text + "' in " + transcript);
        return output.toString();
    }

    /** Ends the namespaces, and so all processes in them. */
    void end() throws InterruptedException {
        shell.children().forEach(unshare -> unshare.children().forEach(ProcessHandle::destroyForcibly));
        shell.waitFor();
    }
}
