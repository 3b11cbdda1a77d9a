package io.mobula.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
    void aRealProgramHasATimeOnlyIfItPrintsThePlainResult() throws Exception {
        var printed = new PrintedResults();
        assertFalse(isTimed(Role.PEER, "result 7", printed), "no plain program has run");
        assertTrue(isTimed(Role.LIMIT, "result 7", printed));
        assertTrue(isTimed(Role.PEER, "a warning\nresult 7", printed));
        assertFalse(isTimed(Role.MOBULA, "result 8", printed));
        assertFalse(isTimed(Role.MOBULA, "a warning", printed));
        assertFalse(isTimed(Role.LIMIT, "result 8", printed));
    }

    private static boolean isTimed(Role role, String output, PrintedResults printed) throws InterruptedException {
        var system = new ProgramSystem(
                "echo",
                role,
                List.of(WholeProgram.MONTE_CARLO),
                WholeProgram.ONE_TASK,
                _ -> new Server("none", Map.of(), () -> {}),
                (_, _, _) -> List.of("echo", output));
        try (ShutdownGuard guard = ShutdownGuard.install()) {
            Results results = new ProgramTimer(system, Timing.QUICK, guard, printed).measure(RealPrograms.ALL);
            return results.spread(WholeProgram.MONTE_CARLO.benchmark()).isPresent();
        }
    }

    @Test
    void systemsTakeTurnsInChangingOrderAndAllServersEnd() throws Exception {
        var events = new ArrayList<String>();
        var printed = new PrintedResults();
        try (ShutdownGuard guard = ShutdownGuard.install()) {
            List<ProgramTimer> timers = Stream.of(Role.LIMIT, Role.EARLIER, Role.PEER)
                    .map(role -> new ProgramTimer(noting(role, events), Timing.QUICK, guard, printed))
                    .toList();
            List<Results> all = new ProgramRounds(timers, WholeProgram.REAL, RealPrograms.ALL, 2).run();
            assertEquals(List.of("LIMIT", "PEER", "PEER", "LIMIT", "end of LIMIT", "end of PEER"), events);
            assertEquals(List.of("EARLIER, whole programs: no port"), all.get(1).failures());
            assertEquals(
                    2, all.getLast().of(WholeProgram.MONTE_CARLO.benchmark()).size());
        }
    }

    private static ProgramSystem noting(Role role, List<String> events) {
        Server.Starter server = _ -> {
            if (role == Role.EARLIER) throw new IOException("no port");
            return new Server("none", Map.of(), () -> events.add("end of " + role));
        };
        return new ProgramSystem(
                role.name(),
                role,
                List.of(WholeProgram.MONTE_CARLO),
                WholeProgram.ONE_TASK,
                server,
                (program, _, _) -> {
                    if (program == WholeProgram.MONTE_CARLO) events.add(role.name());
                    return List.of("echo", "result 7");
                });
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
