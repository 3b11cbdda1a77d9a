package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.exec.JsonInput;
import io.mobula.run.log.StoredCause;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistrationTest {
    record Part(LocalDate day, DayOfWeek weekday) {}

    record Params(int points, List<Part> parts) {}

    static final Workflow<List<Long>, Long> SUM = Workflow.<List<Long>, Long>durable(
            "sum",
            (w, numbers) ->
                    w.task("add", () -> numbers.stream().mapToLong(n -> n).sum()));

    @TempDir
    private Path folder;

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @Test
    void aRefusedStartUsesUpNoNumber() {
        try (Mobula mobula = connect()) {
            Workflows.on(mobula).register(SUM);
            var registered = new RegisteredWorkflows(RunClient.of(mobula));
            var run = new RegisteredWorkflows.CausedRun("sum", "", "[1]", 0, StoredCause.NONE);

            assertEquals(Optional.empty(), registered.tryStart(run, _ -> new Transaction().expect("absent/stream", 7)));
            assertEquals(Optional.of("sum-1"), registered.tryStart(run, _ -> new Transaction()));
        }
    }

    @Test
    void anotherSessionStartsTheWorkflowWhileItsProgramRuns() {
        try (Mobula other = connect()) {
            Workflows runs = Workflows.on(other);
            var registered = new RegisteredWorkflows(RunClient.of(other));
            try (Mobula program = connect()) {
                Workflows workflows = Workflows.on(program);
                workflows.register(SUM);
                String id = registered.start("sum", "[1, 2]", Optional.of("k")).id();
                assertEquals(3L, runs.find(id).orElseThrow().result());
                assertEquals(id, workflows.startOnce("k", SUM, List.of(1L, 2L)).id());
                assertThrows(WorkflowException.class, () -> workflows.startOnce("k", SUM, List.of(1L)));

                String message = assertThrows(
                                IllegalArgumentException.class,
                                () -> registered.start("sum", "[1, \"x\"]", Optional.of("free")))
                        .getMessage();
                assertTrue(
                        message.contains("The input is not of type List: the field \"[1]\" must be a whole number"),
                        message);
                assertEquals(1, runs.list().size());
                assertTrue(registered.start("sum", "[1]", Optional.of("free")).isNew());
            }
            var refusal = assertThrows(
                    RegisteredWorkflows.Refusal.class, () -> registered.start("sum", "[]", Optional.empty()));
            assertTrue(refusal.getMessage().contains("has ended"), refusal.getMessage());
        }
    }

    private static Workflow<Void, Integer> constant(int value) {
        return Workflow.durable("constant", Void.class, (_, _) -> value);
    }

    @Test
    void aNumberAlwaysStandsForTheSameContents() {
        try (Mobula first = connect()) {
            Workflows.on(first).register(constant(1));
        }
        try (Mobula mobula = connect()) {
            Workflows workflows = Workflows.on(mobula);
            WorkflowVersions versions = workflows.versions("constant");
            workflows.register(constant(1));
            assertEquals(Optional.of(1), workflows.start(constant(1), null).version());
            assertEquals(Optional.empty(), workflows.start(constant(2), null).version());

            IntStream.rangeClosed(2, 60).parallel().forEach(value -> workflows.register(constant(value)));
            assertEquals(
                    IntStream.rangeClosed(11, 60).boxed().toList().reversed(),
                    versions.list().stream()
                            .map(WorkflowVersions.Version::number)
                            .toList());
            assertThrows(IllegalArgumentException.class, () -> versions.rollBack(1));

            new RegisteredWorkflows(RunClient.of(mobula)).unregister("constant");
            assertEquals(List.of(), versions.list());
            workflows.register(constant(1));
            assertEquals(Optional.of(61), versions.current());
        }
    }

    @Test
    void anInputOfUnknownTypeIsRefused() {
        Workflow<List<Long>, Integer> local = Workflow.durable("size", (_, numbers) -> numbers.size());
        assertThrows(IllegalArgumentException.class, local::inputType);
    }

    @Test
    void theExampleIsAValidInput() {
        JsonInput input = JsonInput.of(Params.class);
        assertEquals(
                new Params(0, List.of(new Part(LocalDate.of(2026, 1, 31), DayOfWeek.MONDAY))),
                input.convert(input.example()));
        assertThrows(
                IllegalArgumentException.class, () -> JsonInput.of(Void.class).convert("1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            null                                                  | it is missing
            {"points": 1}                                         | field "parts" is missing
            {"points": 1, "parts": [], "pionts": 2}               | field "pionts" is unknown
            {"points": 1.5, "parts": []}                          | field "points" does not fit
            {"points": null, "parts": []}                         | field "points" does not fit
            {"points": 1, "parts": [{"day": "x", "weekday": 0}]}  | field "parts[0].day" does not fit
            """)
    void anInputThatDoesNotFitIsExplained(String json, String problem) {
        String message = assertThrows(
                        IllegalArgumentException.class,
                        () -> JsonInput.of(Params.class).convert(json))
                .getMessage();
        assertTrue(message.contains(problem) && !message.contains("Feature"), message);
    }
}
