package io.mobula.controlapi.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.controlapi.ApiFixture;
import io.mobula.run.RunClient;
import io.mobula.run.exec.RunHooks;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Pool;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Slice;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoublePredicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class ProjectFiguresTest {
    private static final Signal<String> GO = Signal.of("go", String.class);
    private static final Workflow<Void, Integer> LOAD = Workflow.durable(
            "load", Void.class, (w, _) -> w.task("load").produces("table").run(() -> 3));
    private static final Workflow<Void, String> LOCKED =
            Workflow.durable("locked", Void.class, (w, _) -> w.signal(GO)).pool(Pool.mutex("db"));
    private static final Workflow<Void, Integer> NIGHTLY = Workflow.define("nightly", Void.class, (w, _) -> {
        var raw = w.task("extract").produces("raw").run(() -> 1);
        return w.task("load").run(() -> raw.get() + 1);
    });

    @Test
    void realWorkShowsInTheMetricsAndInTheHistory(@TempDir Path folder) throws InterruptedException {
        try (ApiFixture api = ApiFixture.embedded(folder)) {
            long begunSeconds = Instant.now().getEpochSecond();
            Workflows.on(api.session()).start(LOAD, null).result();
            Workflows.on(api.session()).start(LOCKED, null);
            Triggers.on(api.session()).set(Trigger.every("beat", Duration.ofSeconds(1)), LOCKED);

            await(api, "workflow_last_success_timestamp_seconds.*load", time -> time >= begunSeconds);
            await(api, "workflow_last_success_timestamp_seconds.*locked", time -> time == 0);
            await(api, "asset_last_version_timestamp_seconds.*table", time -> time >= begunSeconds);
            await(api, "pool_steps.*db.*waiting", steps -> steps == 1);
            await(api, "trigger_queued_causes.*beat", causes -> causes >= 2);
            await(api, "trigger_delay_seconds.*beat", delay -> delay >= 1 && delay < 3_600);
            assertEquals(
                    1,
                    api.get("/api/v1/history").ok().findValues("succeeded").stream()
                            .mapToInt(JsonNode::asInt)
                            .sum());
        }
    }

    @Test
    void aSliceIsNoSuccessOfItsWorkflow(@TempDir Path folder) throws InterruptedException {
        try (ApiFixture api = ApiFixture.embedded(folder)) {
            Workflows workflows = Workflows.on(api.session());
            workflows.slice(Slice.upTo("raw")).start(NIGHTLY, null).result();
            await(api, "workflow_last_success_timestamp_seconds.*nightly", time -> time == 0);
            workflows.start(NIGHTLY, null).result();
            await(api, "workflow_last_success_timestamp_seconds.*nightly", time -> time > 0);
        }
    }

    @Test
    void aRetriedRunCountsWithEachEndAndWithoutItsIdleTime(@TempDir Path folder) throws InterruptedException {
        try (ApiFixture api = ApiFixture.embedded(folder)) {
            var now = new AtomicReference<>(Instant.now());
            var _ = Workflows.on(api.session());
            var _ = RunClient.takeControl(api.session(), now::get, RunHooks.NONE);
            Run<Integer> run = Workflows.on(api.session()).start(NIGHTLY, null);
            run.result();
            now.updateAndGet(time -> time.plus(Duration.ofHours(5)));
            run.retryFrom("load");
            run.result();
            await(api, "workflow_runs_ended_total.*succeeded.*nightly", ends -> ends == 2);
            await(api, "workflow_last_success_duration_seconds.*nightly", seconds -> seconds == 0);
        }
    }

    private static void await(ApiFixture api, String series, DoublePredicate wanted) throws InterruptedException {
        Pattern line = Pattern.compile("(?m)^mobula_" + series + ".*} (.+)$");
        for (long endNanos = System.nanoTime() + Duration.ofMinutes(1).toNanos(); ; Thread.sleep(100)) {
            String text = api.get("/metrics").text();
            if (line.matcher(text).results().anyMatch(found -> wanted.test(Double.parseDouble(found.group(1))))) return;
            assertTrue(System.nanoTime() - endNanos < 0, () -> series + " in\n" + text);
        }
    }
}
