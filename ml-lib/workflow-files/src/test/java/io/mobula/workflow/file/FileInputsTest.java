package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.cli.TextTerminal;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.Workflows;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** JSON that reaches a registered file from outside. */
class FileInputsTest extends FileTests {
    private Mobula mobula;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private String start(String json) {
        return new RegisteredWorkflows(RunClient.of(mobula))
                .start("job", json, Optional.of("key"))
                .id();
    }

    private Object result(String id) {
        return Workflows.on(mobula).find(id).orElseThrow().result(Duration.ofSeconds(60));
    }

    private void signal(String id, String json) {
        var out = new PrintWriter(new StringWriter());
        assertEquals(0, new RunsCommand().run(List.of("signal", id, "pay", json), new TextTerminal(out, out, mobula)));
    }

    private static void assertRefused(String message, Executable request) {
        assertContains(
                message, assertThrows(IllegalArgumentException.class, request).getMessage());
    }

    @Test
    void aWrongInputIsRefusedAndARightOneKeepsItsDigits() {
        Workflows.on(mobula).register(load("""
                name: job
                inputs:
                  price: number
                  size: {type: integer, choices: [1, 2], default: 1}
                  at: {type: time, choices: ["2026-01-31T12:00:00+01:00"], default: "2026-01-31T12:00:00+01:00"}
                steps:
                  count: {signal: {name: pay, type: list}}
                  text: {value: "${{ input.price }} ${{ steps.count }}"}
                """));
        assertRefused("\"price\" is missing", () -> start("{}"));
        assertRefused("\"size\" must be one of", () -> start("{\"price\": 1, \"size\": 3}"));
        Triggers triggers = Triggers.on(mobula);
        Trigger daily = Trigger.every("daily", Duration.ofDays(1));
        assertRefused(
                "\"price\" must be a number", () -> triggers.setJson(daily, "job", Optional.of("{\"price\": \"x\"}")));
        assertRefused("\"price\" is missing", () -> triggers.setJson(daily, "job", Optional.empty()));
        triggers.setJson(daily, "job", Optional.of("{\"price\": 1}"));
        assertRefused("\"prize\" is unknown", () -> triggers.fire("daily", "{\"prize\": 1}"));
        assertEquals(List.of(), Workflows.on(mobula).list());

        String id = start("{\"price\": 12345678901234567890.10, \"size\": 2}");
        assertRefused("must be a list", () -> signal(id, "5"));
        signal(id, "[19.90]");
        assertEquals("12345678901234567890.10 [19.90]", result(id));
    }

    @Test
    void aFileWithoutInputsTakesAnEmptyObject() {
        Workflows.on(mobula).register(load("name: job\nsteps: {a: {value: done}}"));
        assertRefused("\"day\" is unknown", () -> start("{\"day\": 1}"));
        String id = start("{}");
        assertEquals("done", result(id));
        assertEquals(id, start("null"));
    }

    @Test
    void aWrongMapMakesNoRunAndLeavesItsKeyFree() {
        var workflow = load("""
                name: job
                inputs: {count: {type: integer}}
                steps:
                  a: {value: "${{ input.count }}"}
                """);
        Workflows workflows = Workflows.on(mobula);
        assertRefused("\"count\" is missing", () -> workflows.start(workflow, Map.of()));
        assertRefused("\"count\" must be", () -> workflows.startOnce("key", workflow, Map.of("count", "many")));
        assertEquals(List.of(), workflows.list());
        assertEquals(
                "3",
                String.valueOf(result(
                        workflows.startOnce("key", workflow, Map.of("count", 3)).id())));
    }

    @Test
    void aFileWithoutInputsDoesNotIgnoreNamedValues() {
        var workflow = load("name: job\nsteps: {a: {value: 1}}\n");
        Workflows workflows = Workflows.on(mobula);
        assertRefused("\"day\" is unknown", () -> workflows.start(workflow, Map.of("day", "monday")));
        assertEquals(
                "1", String.valueOf(result(workflows.start(workflow, Map.of()).id())));
    }

    @Test
    void theCommandRefusesARepeatedKey() {
        var file = write("w.yaml", "name: job\ninputs: {n: integer}\nsteps: {a: {value: 1}}\n");
        assertRefused("The input has a key twice", () -> command(() -> mobula, "run", file, "{\"n\": 1, \"n\": 2}"));
    }
}
