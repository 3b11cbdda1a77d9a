package io.mobula.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.bench.Results.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTimerTest {
    private static Results measure(ProgramSystem system) throws InterruptedException {
        try (ShutdownGuard guard = ShutdownGuard.install()) {
            return new ProgramTimer(system, Timing.QUICK, guard).measure(WholeProgram.BENCHMARKS);
        }
    }

    @Test
    void allPlainProgramsPassTheirChecks(@TempDir Path work) throws Exception {
        var plain =
                ProgramSystem.plainJava(new Folders(work, Path.of("programs").toAbsolutePath(), work, work));
        Results results = measure(plain);
        assertEquals(List.of(), results.failures());
        for (WholeProgram program : plain.programs())
            assertEquals(1, results.of(program.benchmark()).size(), program::name);
    }

    @Test
    void aFailedProgramHasNoTimeAndTheOthersStillRun() throws Exception {
        Results results = measure(new ProgramSystem(
                "shell",
                Role.PEER,
                List.of(WholeProgram.MAP, WholeProgram.CHAIN),
                WholeProgram.CHAIN,
                _ -> new Server("none", Map.of(), () -> {}),
                (program, _, _) ->
                        List.of("sh", "-c", program == WholeProgram.MAP ? "echo wrong sum >&2; exit 1" : ":")));
        assertEquals(List.of(), results.of(WholeProgram.MAP.benchmark()));
        assertEquals(1, results.of(WholeProgram.CHAIN.benchmark()).size());
        assertTrue(results.failures().getFirst().endsWith("wrong sum"), results.failures()::toString);
    }
}
