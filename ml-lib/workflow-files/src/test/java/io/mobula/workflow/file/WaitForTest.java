package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.cli.TextTerminal;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.Workflows;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WaitForTest extends RunningFileTests {
    @Test
    void theLogTellsAnUnknownWorkflowFromALateRun() throws InterruptedException {
        Run<Object> run = start("{name: job, steps: {w: {wait-for: {workflow: extract, every: 50ms}}}}", Map.of());
        await("logs", run, "extract is not registered in this project");
        Workflows.on(mobula()).register(load("{name: extract, steps: {a: {value: 1}}}"));
        await("logs", run, "extract has no run of all steps");
        run.kill();
    }

    @Test
    void aWaitShowsItsLastLookAlsoWhenItWasStopped() throws InterruptedException {
        Run<Object> run = start("{name: job, steps: {w: {wait-for: {workflow: extract, every: 1h}}}}", Map.of());
        String look = "The last look of step w: Workflow extract is not registered";
        await("show", run, look);
        run.cancel();
        var _ = failure(run);
        assertContains(look, runs("show", run));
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
}
