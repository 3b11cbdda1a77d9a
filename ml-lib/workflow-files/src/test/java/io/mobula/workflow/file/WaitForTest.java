package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.cli.TextTerminal;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WaitForTest extends RunningFileTests {
    @Test
    void theLogTellsAnUnknownWorkflowFromALateRun() throws InterruptedException {
        Run<Object> run = start("{name: job, steps: {w: {wait-for: {workflow: extract, every: 50ms}}}}", Map.of());
        await("logs", run, "extract is not registered in this project");
        Workflows.on(mobula()).register(load("{name: extract, steps: {a: {value: 1}}}"));
        await("logs", run, "extract has not yet run as a whole");
        run.kill();
    }

    @Test
    void aWaitShowsItsLastLookAlsoWhenItWasStopped() throws InterruptedException {
        Run<Object> run = start("{name: job, steps: {w: {wait-for: {workflow: extract, every: 1h}}}}", Map.of());
        String look = "At its last check, step w found: Workflow extract is not registered";
        await("show", run, look);
        run.cancel();
        var _ = failure(run);
        assertContains(look, runs("show", run));
    }

    private Run<Object> run(Workflow<Map<String, Object>, Object> workflow, String time) {
        return Workflows.on(mobula()).scheduledFor(ZonedDateTime.parse(time)).start(workflow, Map.of());
    }

    @Test
    void eachRunHasTheDateOfItsOwnZone() {
        var up = load("{name: up, steps: {a: {value: 1}}}");
        for (String day : List.of("01", "02")) {
            var _ = run(up, "2026-03-" + day + "T01:00Z").result(LIMIT);
        }
        var down = load("{name: down, zone: America/New_York, steps: {w: {wait-for: up}}}");
        assertEquals(
                Map.of("run", "up-1", "state", "succeeded"),
                run(down, "2026-03-01T06:00-05:00").result(LIMIT));
    }

    @Test
    void aDateNeedsAllTimesOfTheOtherScheduleAndAShorterPeriodOnlyItsOwn() throws InterruptedException {
        var up = load("{name: up, steps: {a: {value: 1}}}");
        String waits = "{name: %s, steps: {w: {wait-for: {workflow: up, every: 50ms}}}}";
        var twice = load(waits.formatted("twice"));
        Triggers.on(mobula())
                .set(Trigger.cron("up", "0 0,8,16 * * *", ZoneOffset.UTC).startPaused(), up, Map.of());
        Triggers.on(mobula())
                .set(Trigger.cron("twice", "0 9,21 * * *", ZoneOffset.UTC).startPaused(), twice, Map.of());
        var _ = run(up, "2026-03-01T16:00Z").result(LIMIT);
        assertEquals(
                Map.of("run", "up-1", "state", "succeeded"),
                run(twice, "2026-03-01T21:00Z").result(LIMIT));

        Run<Object> morning = run(twice, "2026-03-01T09:00Z");
        Run<Object> daily = run(load(waits.formatted("daily")), "2026-03-01T06:00Z");
        await("logs", morning, "0 of 2 runs are done");
        await("logs", daily, "1 of 3 runs are done. Workflow up has not yet run as a whole for 2026-03-01T00:00Z");
        var _ = run(up, "2026-03-01T00:00Z").result(LIMIT);
        await("logs", daily, "2 of 3 runs are done");
        var _ = run(up, "2026-03-01T08:00Z");
        assertEquals(Map.of("run", "up-3", "state", "succeeded"), morning.result(LIMIT));
        assertEquals(Map.of("run", "up-1", "state", "succeeded"), daily.result(LIMIT));
    }

    private void await(String action, Run<?> run, String part) throws InterruptedException {
        long endNanos = System.nanoTime() + LIMIT.toNanos();
        while (!runs(action, run).contains(part)) {
            assertTrue(System.nanoTime() < endNanos, () -> runs(action, run));
            Thread.sleep(50);
        }
    }

    private String runs(String action, Run<?> run) {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        assertEquals(0, new RunsCommand().run(List.of(action, run.id()), new TextTerminal(out, out, mobula())));
        return text.toString();
    }

    @Test
    void aWaitForOneStepDoesNotNeedTheRestOfItsRun() {
        String time = "2026-03-01T00:00Z";
        var up = run(
                load("{name: up, timeout: 1h, steps: {a: {value: 1}, b: {value: 2, when: false}, go: {signal: go}}}"),
                time);
        String waits =
                "{name: down, steps: {w: {wait-for: {workflow: up, step: %s, ends: [succeeded, failed], every: 50ms}}}}";
        assertEquals(
                Map.of("run", "up-1", "state", "succeeded"),
                run(load(waits.formatted("a")), time).result(LIMIT));

        up.send(Signal.of("go", Object.class), true);
        assertEquals(
                Map.of("run", "up-1", "state", "failed"),
                run(load(waits.formatted("b")), time).result(LIMIT));
        assertContains("has succeeded without a task c", failure(run(load(waits.formatted("c")), time)));
    }

    @Test
    void theLastSuccessIsTheLatestEarlierTimeThatHasNotFailed() {
        var job = load("""
                name: job
                steps:
                  last: {last-success: job}
                  check: {assert: "${{ date(run.scheduled, 'dd') != '04' }}"}
                result: ${{ steps.last.run ?? 'none' }} ${{ date(steps.last.scheduled ?? run.scheduled, 'dd') }}
                """);
        assertEquals("none 03", run(job, "2025-03-03T00:00Z").result(LIMIT));
        assertEquals("none 01", run(job, "2025-03-01T00:00Z").result(LIMIT));
        var _ = failure(run(job, "2025-03-04T00:00Z"));
        assertEquals("job-1 03", run(job, "2025-03-05T00:00Z").result(LIMIT));
    }

    @Test
    void aTaskOfTheSameNameInABlockDoesNotStandInForTheAwaitedOne() {
        String time = "2026-03-01T00:00Z";
        write("in.yaml", "{name: in, steps: {a: {value: 2}}}");
        var twice = load("{name: twice, steps: {a: {value: 1, when: false}, main: {workflow: in.yaml}}, result: 1}");
        var _ = run(twice, time).result(LIMIT);
        var waits = load("{name: down, steps: {w: {wait-for: {workflow: twice, step: a, ends: [succeeded, failed]}}}}");
        assertEquals(
                Map.of("run", "twice-1", "state", "failed"), run(waits, time).result(LIMIT));
    }

    @Test
    void theLastSuccessOfAMisspelledWorkflowFails() {
        var job = load("{name: loads, steps: {last: {last-success: laods}}}");
        assertContains("laods is not registered", failure(run(job, "2025-03-03T00:00Z")));
    }
}
