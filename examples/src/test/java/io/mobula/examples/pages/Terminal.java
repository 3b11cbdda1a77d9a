package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.call.TestPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the commands of a page with bash, as its reader does, and compares their output with the page. The working
 * folder, the Mobula folder and {@code /tmp/sales} are temporary, and a free port replaces 8000.
 */
final class Terminal implements AutoCloseable {
    private static final String RUN = "./mobula run";

    private final Path folder;
    private final String run;
    private final String port;
    private final Map<String, String> variables = new HashMap<>();
    private final List<Process> started = new ArrayList<>();

    /** @param run the command that stands for {@code ./mobula run} */
    private Terminal(Path folder, String run) throws IOException {
        this.run = run + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Duser.language=en";
        this.folder = folder;
        port = String.valueOf(TestPorts.free());
        set("MOBULA_DIR", folder.resolve("home").toString());
        set("JAVA_HOME", System.getProperty("java.home"));
        set("PAGE_CLASS_PATH", System.getProperty("java.class.path"));
        set("no_proxy", "127.0.0.1");
    }

    /** Runs programs with the class path of the tests, so that {@code dist/lib} need not be built. */
    static Terminal withTestClasses(Path folder) throws IOException {
        return new Terminal(folder, "exec \"$JAVA_HOME/bin/java\" -cp \"$PAGE_CLASS_PATH\"");
    }

    /** Runs all commands with {@code ./mobula}. */
    static Terminal withBuild(Path folder) throws IOException, InterruptedException {
        Files.createSymbolicLink(folder.resolve("mobula"), Page.ROOT.resolve("mobula"));
        var terminal = new Terminal(folder, "exec " + RUN);
        terminal.run(new Command("./mobula version", List.of())); // builds the jars if they are old
        return terminal;
    }

    void set(String variable, String value) {
        variables.put(variable, value);
    }

    void unset(String variable) {
        variables.remove(variable);
    }

    void save(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), localised(text));
    }

    /** Runs a command and returns its output, which must have the lines that the page shows. */
    String run(Command command) throws IOException, InterruptedException {
        Process process = start(command.line());
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor() == 0 || command.showsFailure(), () -> command.mismatch(printed));
        assertTrue(command.isShownIn(printed), () -> command.mismatch(printed));
        return printed;
    }

    /** Runs a command and tells whether its output has the lines that the page shows. */
    boolean shows(Command command) throws IOException {
        byte[] printed = start(command.line()).getInputStream().readAllBytes();
        return command.isShownIn(new String(printed, StandardCharsets.UTF_8));
    }

    /** Starts a command, and returns when it has printed what the page shows. The command keeps running. */
    Process runUntilShown(Command command) throws IOException {
        Process process = start(command.line());
        BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
        var printed = new StringBuilder();
        while (!command.isShownIn(printed.toString())) {
            String line = lines.readLine();
            assertTrue(line != null, () -> command.mismatch(printed.toString()));
            printed.append(line).append('\n');
        }
        return process;
    }

    private Process start(String line) throws IOException {
        var builder = new ProcessBuilder("bash", "-c", localised(line).replace(RUN + " ", run + " "))
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("MOBULA_"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        started.add(process);
        process.getOutputStream().close();
        return process;
    }

    private String localised(String text) {
        return text.replaceAll("\\b8000\\b", port)
                .replace("/tmp/sales", folder.resolve("sales").toString());
    }

    @Override
    public void close() {
        for (Process process : started) process.destroyForcibly().onExit().join();
    }
}
