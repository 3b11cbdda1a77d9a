package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.RunClient;
import io.mobula.run.log.StepPaths;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Slice;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.expression.Data;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlFlowTest extends RunningFileTests {
    private void awaitStep(Run<?> run, String path) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (run.steps().stream().noneMatch(step -> step.path().equals(path))) {
            assertTrue(
                    System.nanoTime() < end && !run.status().state().hasEnded(),
                    () -> run.status() + " " + run.steps());
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Test
    void arithmeticIsExactAndNamesKeepTheirHyphens() {
        assertEquals("[0.3,7,3.00,33.3,true,2,1,-5,9223372036854775808,6,[9,4],3,-3,4]", json("""
                name: job
                steps:
                  n: {value: 5}
                  n-1: {value: 9}
                  all:
                    value:
                      - ${{ 0.1 + 0.2 }}
                      - ${{ 1 + 2 * 3 }}
                      - ${{ 1.50 * 2 }}
                      - ${{ round(1 / 3 * 100, 1) }}
                      - ${{ 1 / -3 < -0.333 }}
                      - ${{ -7 % 3 }}
                      - ${{ 4-2 -1 }}
                      - ${{ -steps.n }}
                      - ${{ 9223372036854775807 + 1 }}
                      - ${{ sum(range(4)) }}
                      - ["${{ steps.n-1 }}", "${{ steps.n - 1 }}"]
                      - ${{ max(ceil(7 / 3), abs(-2), floor(2.9)) }}
                      - ${{ round(-2.5) }}
                      - ${{ (min(range(0)) ?? 3) + 1 }}
                """, Map.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
                {value: "${{ 1 / 3 }}"} → endless decimal places
                {value: "${{ 1 % 0 }}"} → divides by zero
                {value: "${{ 1e999999999 + 1 }}"} → more than 2000 digits
                {value: "${{ '1' + 1 }}"} → must be a number
                {value: "${{ null ?? 1 + 1 }}"} → need parentheses
                {value: "${{ 1 * 1 ?? 1 }}"} → need parentheses
                {value: "${{ range(1.5) }}"} → must be a whole number
                {value: "${{ loop.round }}"} → "loop" exists only within
                {until: true} → "until" needs "steps"
                {until: true, steps: {until: {value: 1}}} → Rename the step
                {until: true, every: 0s, steps: {b: {value: 1}}} → longer than 0
                {until: true, steps: {b: {command: ls, cache: 1d}}} → repeat its first answer
                {until: true, cache: 1d, steps: {b: {command: ls}}} → repeat its first answer
                {until: true, every: 1s, steps: {b: {steps: {c: {command: ls, cache: 1d}}}}} → repeat its first answer
                {switch: a, cases: {}} → 1 to 100 cases
                {wait-for: {workflow: b, scheduled: today}} → is not a time
                {wait-for: {workflow: b, ends: []}} → would never end
                {command: ls, artifacts: {files: a, store: here}} → must be an absolute path
                """)
    void lintFinds(String step, String message) {
        assertContains(message, mistakes(write("w.yaml", "name: job\nsteps:\n  a: " + step)));
    }

    @Test
    void aFallbackDoesNotHideTheOtherItemsOfAListWithANull() {
        String file = "{name: job, steps: {a: {value: [5, null]}, b: {value: '${{ sum(steps.a) ?? 0 }}'}}}";
        assertContains("an item of steps.a is null", failure(start(file, Map.of())));
    }

    @Test
    void aLoopCarriesItsResultAndFailsAtItsLimit() {
        String file = """
                name: job
                inputs: {goal: integer}
                steps:
                  z: {value: 1}
                  grow:
                    first: ${{ steps.z }}
                    steps:
                      times: {value: "${{ loop.previous * loop.round }}"}
                    until: ${{ steps.times >= input.goal }}
                    max-rounds: 4
                """;
        assertEquals("24", json(file, Map.of("goal", 7)));
        assertEquals("1", json(file, Map.of("goal", 0)));
        assertContains("still false after 4 rounds", failure(start(file, Map.of("goal", 25))));
        assertEquals(
                "true",
                json(file + "  handle: {join: all-done, value: '${{ failed(steps.grow) }}'}", Map.of("goal", 25)));
    }

    @Test
    void aLoopPassesOnlyTheFailuresThatItsConditionAsksFor() {
        String file = """
                name: job
                steps:
                  poll:
                    every: 1ms
                    until: ${{ succeeded(steps.probe) }}
                    result: ${{ steps.other ?? 0 }}
                    steps:
                      probe: {assert: "${{ loop.round == 3 }}"}
                      other: %s
                """;
        assertEquals("3", json(file.formatted("{value: '${{ loop.round }}'}"), Map.of()));
        assertContains("steps.other has failed", failure(start(file.formatted("{assert: false}"), Map.of())));
    }

    @Test
    void aLoopPausesBetweenRoundsUntilItsTimeout() {
        String file = "{name: job, steps: {poll: {every: 1d, until: %s, steps: {a: {value: 1}}}}}";
        assertEquals("1", json(file.formatted("true"), Map.of()));
        Run<Object> run = start(file.formatted("false, timeout: 300ms"), Map.of());
        assertContains("poll", failure(run));
        assertFalse(run.steps().stream().anyMatch(step -> step.path().equals("poll[1]/a")));
    }

    @Test
    void onlyALoopThatPollsRefusesACache() {
        String file = "{name: job, %s, steps: {a: {until: true, steps: {b: {command: [echo, '%s']}}}}}";
        for (String cache : List.of("cache: 1d", "defaults: {cache: 1d}")) {
            assertContains("repeat its first answer", mistakes(write("w.yaml", file.formatted(cache, "same"))));
            var _ = load(file.formatted(cache, "${{ loop.round }}"));
        }
        var _ = load("{name: job, steps: {a: {command: ls, cache: 1d}, b: {until: true, steps: {c: {command: ls}}}}}");
    }

    @Test
    void aSwitchRunsExactlyOneCase() {
        String file = """
                name: job
                inputs: {x: any}
                steps:
                  z: {value: outer}
                  pick:
                    switch: ${{ input.x }}
                    cases:
                      text/csv: {load: {value: "${{ steps.z }}"}}
                      2: {load: {value: two, after: z}}
                      true: {load: {assert: false, message: broken}}
                """;
        assertEquals("\"outer\"", json(file, Map.of("x", "text/csv")));
        assertEquals("\"two\"", json(file, Map.of("x", 2.0)));
        assertContains("broken", failure(start(file, Map.of("x", true))));
        assertContains("Add a case, or \"default\"", failure(start(file, Map.of("x", "02"))));
        assertEquals("0", json(file + "    default: {load: {value: 0}}", Map.of("x", "02")));
    }

    @Test
    void aSwitchIsSkippedOnlyIfItsChosenCaseReadsASkippedStep() {
        String file = """
                name: job
                inputs: {x: any}
                steps:
                  z: {value: outer, when: "${{ input.x == 'never' }}"}
                  pick:
                    switch: ${{ input.x }}
                    cases:
                      reading: {first: {value: 1}, load: {value: "${{ steps.z }}", after: first}}
                      alone: {load: {value: own}}
                """;
        assertEquals("\"own\"", json(file, Map.of("x", "alone")));
        assertEquals("null", json(file, Map.of("x", "reading")));
        assertEquals("null", json(file + "    after: z", Map.of("x", "alone")));
    }

    @Test
    void aCaseMaySpellTrueAndNullInEachWayOfYaml() {
        String file = """
                name: job
                inputs: {x: {type: any, default: null}}
                steps:
                  pick:
                    switch: ${{ input.x }}
                    cases: {True: {a: {value: 1}}, NULL: {a: {value: 2}}}
                    default: {a: {value: 3}}
                """;
        assertEquals("1", json(file, Map.of("x", true)));
        assertEquals("2", json(file, Map.of()));
        assertEquals("3", json(file, Map.of("x", "true")));
    }

    @Test
    void anAssertionWithoutAMessageNamesWhatItCompares() {
        String file = "{name: job, steps: {rows: {value: 0}, a: {assert: '${{ steps.rows > 10 }}'}}}";
        assertContains("it compares the number 0 with the number 10", failure(start(file, Map.of())));
    }

    @Test
    void aReplayKeepsStepsThatHaveReadTheOldIdOnlyIfTheUserSaysSo() {
        Run<Object> first = start("""
                name: job
                steps:
                  a: {value: "${{ run.id }}"}
                  b: {value: "${{ steps.a }} ${{ run.id }}"}
                  c: {value: ["${{ run.id }}", "${{ steps.b }}"]}
                  d: {value: "${{ steps.c }} ${{ run.id }}"}
                """, Map.of());
        var _ = first.result(LIMIT);
        Run<Object> second = first.replayFrom("c");
        for (String copied : List.of("a", "b")) {
            assertContains("step " + copied + ": it has run with the id of the earlier run", failure(second));
            second.retryKeeping(copied);
        }
        assertEquals("[\"job-2\",\"job-1 job-1\"] job-2", second.result(LIMIT));
        assertContains("step c: it has run with the id of the earlier run", failure(second.replayFrom("d")));
    }

    private Run<Object> extract(String time, boolean succeeds) {
        return Workflows.on(mobula())
                .scheduledFor(Instant.parse(time))
                .start(load("{name: extract, steps: {a: {assert: " + succeeds + "}}}"), Map.of());
    }

    @Test
    void aRunWaitsForTheRunOfItsDateInItsZone() {
        String file = "{name: job, zone: Europe/Berlin, steps: {w: {wait-for: {workflow: extract, every: 50ms%s}}}}";
        var _ = extract("2026-03-29T21:00:00Z", true).result(LIMIT); // in Berlin, the day before
        var _ = failure(extract("2026-03-30T01:00:00Z", false));
        assertEquals("{\"run\":\"extract-2\",\"state\":\"failed\"}", json(file.formatted(", ends: failed"), Map.of()));
        assertContains(
                "extract-1", json(file.formatted(", scheduled: \"${{ shift(run.scheduled, '-90m') }}\""), Map.of()));
        Run<Object> waiting = start(file.formatted(""), Map.of());
        awaitStep(waiting, "w[1]/check");
        var _ = extract("2026-03-30T02:00:00Z", true);
        assertEquals(Map.of("run", "extract-3", "state", "succeeded"), waiting.result(LIMIT));
    }

    @Test
    void aSliceIsNotTheRunOfItsDate() {
        var parts = load("{name: parts, steps: {a: {value: 1}, b: {value: 2}}}");
        Workflows ofDate = Workflows.on(mobula()).scheduledFor(Instant.parse("2026-03-01T12:00:00Z"));
        var _ = ofDate.start(parts, Map.of()).result(LIMIT);
        var _ = ofDate.slice(Slice.from("b")).start(parts, Map.of()).result(LIMIT);
        assertContains(
                "parts-1",
                json("{name: job, steps: {w: {wait-for: {workflow: parts, scheduled: 2026-03-01}}}}", Map.of()));
    }

    @Test
    void aSignalRecordsItsQuestion() {
        Run<Object> run = start("""
                name: job
                inputs: {euros: {type: integer, description: The price}}
                steps:
                  ok: {signal: {type: boolean, question: "Refund ${{ input.euros }}?"}}
                """, Map.of("euros", 7));
        run.send(Signal.of("ok", Boolean.class), true);
        assertEquals(true, run.result(LIMIT));
        var store = RunClient.of(mobula()).store();
        assertEquals(
                "Refund 7?",
                store.history(run.id(), store.commands(run.id()))
                        .take(StepPaths.signalQuestion("ok"))
                        .orElseThrow()
                        .began()
                        .step()
                        .detail());
    }

    @Test
    void artifactsPassBetweenCommandsWithTheirLineage() {
        Run<Object> run = start("""
                name: job
                inputs: {store: text}
                steps:
                  make:
                    shell: printf "attempt $MOBULA_ATTEMPT" > a.txt
                    artifacts: {files: a.txt, store: "${{ input.store }}"}
                  use:
                    shell: cat in in > b.txt; cat in
                    write: {in: "${{ steps.make.artifacts['a.txt'] }}"}
                    artifacts: {files: b.txt, store: "${{ input.store }}"}
                result: ["${{ steps.use }}", "${{ steps.use.artifacts['b.txt'].size }}"]
                """, Map.of("store", folder.resolve("store").toString()));
        assertEquals("[\"attempt 1\",18]", Data.json(run.result(LIMIT)));
        assertContains("a.txt", run.lineage(run.artifacts().getLast()).toString());
    }

    @Test
    void aCacheCannotFreezeALoopOfAnotherFile() {
        write("probe.yaml", "name: probe\nsteps: {b: {command: ls, cache: 1d}}");
        write("wait.yaml", "name: wait\nsteps: {w: {until: true, every: 1s, steps: {b: {command: ls}}}}");
        for (String step : List.of(
                "{until: true, every: 1s, steps: {p: {workflow: probe.yaml}}}", "{workflow: wait.yaml, cache: 1d}"))
            assertContains("repeat its first answer", mistakes(write("w.yaml", "name: job\nsteps: {a: " + step + "}")));
        var _ = WorkflowFile.load(
                write("w.yaml", "name: job\nsteps: {a: {workflow: probe.yaml}, b: {workflow: wait.yaml}}"));
    }
}
