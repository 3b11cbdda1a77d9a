package io.mobula.mixed;

import static io.mobula.mixed.FaultyCluster.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cluster.Until;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs {@code program.py}, which has remote functions, an actor and keys, and checks their results. */
final class PythonWorkload implements Workload, AutoCloseable {
    private static final int KEYS = 6;

    private final List<Gate> gates;
    private final Path output;
    private final Process program;

    PythonWorkload(Path cluster, Path folder) throws IOException {
        gates = List.of(
                Gate.in(folder.resolve("python-functions"), NODES),
                Gate.in(folder.resolve("python-actor"), 1),
                Gate.in(folder.resolve("python-keys"), KEYS));
        output = folder.resolve("python-output");
        // A copy, because Mobula's own pyproject.toml lies above the original.
        Path script = Files.createDirectory(folder.resolve("project")).resolve("program.py");
        Files.copy(Path.of("src/test/resources/mixed/program.py"), script);
        program = python(cluster, script, folder.toString(), Integer.toString(NODES), Integer.toString(KEYS))
                .redirectOutput(output.toFile())
                .start();
    }

    /** Runs a script on the cluster, with both its streams as its output. */
    static ProcessBuilder python(Path cluster, Path script, String... arguments) throws IOException {
        var builder = new ProcessBuilder("python3", script.toString());
        builder.command().addAll(List.of(arguments));
        Map<String, String> variables = builder.environment();
        variables.remove("MOBULA_ADDRESS");
        variables.put("MOBULA_DIR", cluster.toString());
        variables.put("PYTHONDONTWRITEBYTECODE", "1");
        variables.put(
                "PYTHONPATH", Path.of("../python/src/main/python").toRealPath().toString());
        return builder.redirectErrorStream(true);
    }

    /** The Python workers that wait at the gates. */
    Set<Long> workers(Round round) {
        return gates.stream()
                .flatMap(gate -> gate.processes(round).values().stream())
                .collect(Collectors.toSet());
    }

    @Override
    public List<Gate> gates() {
        return gates;
    }

    @Override
    public void begin(Round round) throws IOException {
        throwIfFailed();
        program.getOutputStream().write('\n');
        program.getOutputStream().flush();
    }

    @Override
    public void finish(Round round, Set<Long> killed) throws Exception {
        String line = "round " + round.number() + " is right";
        Until.value("Python prints: " + line, LIMIT, this::printed, text -> text.contains(line) || !program.isAlive());
        throwIfFailed();
    }

    @Override
    public void check() throws Exception {
        program.getOutputStream().close();
        assertTrue(program.waitFor(LIMIT), printed());
        assertEquals(0, program.exitValue(), printed());
        gates.forEach(Gate::assertNoFinishedRoundWasRepeated);
    }

    @Override
    public void throwIfFailed() throws IOException {
        if (!program.isAlive()) throw new AssertionError("The Python program has ended:\n" + printed());
    }

    private String printed() throws IOException {
        return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        program.descendants().forEach(ProcessHandle::destroyForcibly);
        program.destroyForcibly();
    }
}
