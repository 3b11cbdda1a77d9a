package io.mobula.controlapi.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.Priority;
import io.mobula.api.Retry;
import io.mobula.controlapi.ApiFixture;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class WorkflowVersionsTest {
    private static final String JOB = "/api/v1/workflows/job";

    private ApiFixture api;
    private Workflows workflows;

    @BeforeEach
    void start(@TempDir Path folder) {
        api = ApiFixture.embedded(folder);
        workflows = Workflows.on(api.session());
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private static Workflow<Void, Integer> dividing(String name, int by) {
        return Workflow.<Void, Integer>define(
                        name,
                        Void.class,
                        (w, _) -> w.task("divide").retry(Retry.none()).run(() -> 6 / by))
                .label("team", name)
                .priority(Priority.HIGH);
    }

    private List<String> values(String path, String list, String field) {
        return api.get(path)
                .ok()
                .get(list)
                .valueStream()
                .map(item -> item.get(field).asString())
                .toList();
    }

    @Test
    void eachAttemptShowsItsVersion() {
        workflows.register(dividing("job", 0));
        api.post(JOB + "/runs", "{}").ok();
        Run<?> run = workflows.find("job-1").orElseThrow();
        assertThrows(WorkflowException.class, run::result);
        workflows.register(dividing("job", 2));
        run.retry();
        assertThrows(WorkflowException.class, run::result);
        assertEquals(List.of("1"), values("/api/v1/runs", "items", "version"));
        run.withRegisteredCode().retry();
        assertEquals(3, run.result());
        assertEquals(List.of("2"), values("/api/v1/runs", "items", "version"));
        assertEquals(List.of("1", "1", "2"), values("/api/v1/runs/job-1/step?path=divide", "attempts", "version"));
    }

    @Test
    void versionsAreListedComparedAndRolledBack() {
        workflows.register(dividing("job", 1), "billing");
        workflows.register(dividing("job", 2).owners("ops"), "billing");
        assertEquals("billing", api.get(JOB).ok().get("source").asString());
        assertEquals(
                "[\"~ divide: its code, files, settings or variables have changed\",\"~ the owners: [] -> [ops]\"]",
                api.get(JOB + "/diff?from=1&to=2").ok().get("changes").toString());
        assertEquals(List.of("divide"), values(JOB + "/versions/1/graph", "nodes", "name"));
        api.post(JOB + "/rollback", "{\"version\": 1}").ok();
        assertEquals(List.of("false", "true"), values(JOB + "/versions", "items", "current"));
        assertEquals(List.of(), values(JOB + "/versions/2", "files", "path"));
        api.post(JOB + "/runs", "{}").ok();
        assertEquals(6, workflows.find("job-1").orElseThrow().result());
        assertEquals(
                "404 NOT_FOUND", api.post(JOB + "/rollback", "{\"version\": 3}").problem());
        assertEquals("404 NOT_FOUND", api.get(JOB + "x/versions").problem());
    }

    @Test
    void labelsSelectWorkflowsRunsAndTriggers() {
        for (String name : List.of("job", "other")) {
            Triggers.on(api.session())
                    .set(Trigger.every(name, Duration.ofDays(1)).startPaused(), dividing(name, 1));
            Triggers.on(api.session()).fire(name);
        }
        assertEquals(List.of("job"), values("/api/v1/workflows?label=team%3Djob", "items", "name"));
        assertEquals(List.of("job-1"), values("/api/v1/runs?label=team%3Djob&label=team", "items", "id"));
        assertEquals(List.of("other"), values("/api/v1/triggers?label=team%3Dother", "items", "name"));
        assertEquals(List.of(), values("/api/v1/runs?label=tier", "items", "id"));
        assertEquals("400 BAD_REQUEST", api.get("/api/v1/runs?label=a%20b").problem());
    }
}
