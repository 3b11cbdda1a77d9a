package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Cache;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.Run;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.Steps;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cached step {@code count} reads a file that an earlier step has written, and gets no value from that step. */
@Timeout(180)
class CacheAfterStepsTest extends FileTests {
    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));

    private Mobula mobula;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stage: {STAGE}, count: {COUNT, after: stage}",
                "stage: {STAGE}, a: {sleep: 1ms, after: stage}, b: {shell: 'true', after: a}, count: {COUNT, after: b}",
                "stage: {STAGE}, a: {value: '${{ steps.stage }}'}, count: {COUNT, after: a}",
                "stage: {STAGE, cache: 1d}, count: {COUNT, after: stage}",
                "stage: {STAGE, cache: 1d, produces: staged}, count: {COUNT, after: stage}",
                "stage: {STAGE}, count: {COUNT, when: '${{ steps.stage == \"OK\" }}'}",
                "stage: {STAGE}, count: {switch: '${{ steps.stage }}', cases: {OK: {recount: {COUNT}}}}",
                "stage: {STAGE}, count: {after: stage, steps: {recount: {COUNT}}}",
                "all: {for-each: [1, 2], steps: {stage: {STAGE}}}, count: {COUNT, after: all}",
                "all: {until: '${{ true }}', steps: {stage: {STAGE}}}, count: {COUNT, after: all}"
            })
    void aFileCountsTheStepsThatACachedStepWaitsFor(String steps) {
        assertFollowsTheCountry(country -> start(steps, country));
    }

    @Test
    void aGraphCountsTheStepsThatACachedStepWaitsFor() {
        String file = folder.resolve("staged").toString();
        Workflow<String, String> graph = Workflow.define("sales", (w, country) -> {
            var staged = w.task("stage").run(() -> stage(file, country.get()));
            return w.task("count").after(staged).cache(DAY).run(() -> Files.readString(Path.of(file)));
        });
        assertFollowsTheCountry(country -> Workflows.on(mobula).start(graph, country));
    }

    @Test
    void aGraphCountsAStepWithoutAResultThatTheBodyReads() {
        String file = folder.resolve("staged").toString();
        Workflow<String, String> graph = Workflow.define("sales", (w, country) -> {
            var staged = w.task("stage").run(() -> stage(file, country.get()));
            return w.task("count").cache(DAY).run(() -> {
                var _ = staged.get();
                return Files.readString(Path.of(file));
            });
        });
        assertFollowsTheCountry(country -> Workflows.on(mobula).start(graph, country));
    }

    @Test
    void plainCodeCountsEarlierTasksWithoutAResult() {
        String file = folder.resolve("staged").toString();
        Workflow<String, String> code = Workflow.durable("sales", (w, country) -> {
            w.task("stage", () -> stage(file, country));
            String id = w.runId();
            var _ = w.task("differs", () -> id);
            return count(w, file);
        });
        assertFollowsTheCountry(country -> Workflows.on(mobula).start(code, country));
    }

    @Test
    void aFurtherAttemptOfABlockReusesItsCachedResult() {
        String file = write("staged", "France").toString();
        String flag = write("broken", "").toString();
        Workflow<Void, String> code = Workflow.durable(
                "sales",
                (w, _) -> w.block("all").retry(Retry.times(1)).run(() -> {
                    String counted = count(w, file);
                    w.task("overwrite", () -> stage(file + ".other", "Italy"));
                    boolean isBroken = w.task("check", () -> Files.deleteIfExists(Path.of(flag)));
                    if (isBroken) throw new IllegalStateException("the first attempt fails");
                    return counted;
                }));
        Run<String> run = Workflows.on(mobula).start(code, null);
        assertEquals("France", run.result());
        assertTrue(
                run.steps().stream().anyMatch(step -> step.state() == StepStatus.State.CACHED), run.steps()::toString);
    }

    @Test
    void aStepThatWaitsForNoTaskKeepsItsKey() {
        write("staged", "France");
        assertCount("France", false, start("count: {COUNT}", "France"));
        assertCount("France", true, start("stage: {STAGE}, a: {sleep: 1ms}, count: {COUNT, after: a}", "Italy"));
    }

    @Test
    void aDeclaredFileOfTheEarlierStepCounts() {
        String steps = "stage: {shell: 'cp DIR/in DIR/staged', cache: {for: 1d, files: [DIR/in]}},"
                + " count: {COUNT, after: stage}";
        assertFollowsTheCountry(country -> {
            write("in", country);
            return start(steps, "any");
        });
    }

    @Test
    void aRecordedStepCountsLikeOneThatHasJustRun() throws IOException {
        String steps = "stage: {STAGE}, gate: {shell: 'test -e DIR/open', retry: 0, after: stage},"
                + " count: {COUNT, after: gate}";
        Path open = write("open", "");
        assertCount("France", false, start(steps, "France"));
        for (String country : List.of("France", "Italy")) {
            Files.delete(open);
            Run<?> run = start(steps, country);
            assertThrows(WorkflowException.class, run::result);
            write("open", "");
            run.retry();
            assertCount(country, country.equals("France"), run);
        }
    }

    @Test
    void theWorkOfAMarkedStepIsUnknown() {
        for (String country : List.of("France", "Italy")) {
            Run<?> run = start("stage: {shell: 'false', retry: 0}, count: {COUNT, after: stage}", "any");
            assertThrows(WorkflowException.class, run::result);
            write("staged", country);
            run.markDone("stage", "staged by hand");
            assertCount(country, false, run);
        }
    }

    @Test
    void aRefreshMakesTheAssetAgainAfterAnEditOfAnEarlierScript() throws IOException, InterruptedException {
        Path file = write("w.yaml", inFolder("""
                name: report
                steps:
                  stage: {script: [stage.sh]}
                  report: {shell: 'cp DIR/staged DIR/report', after: stage, produces: revenue, cache: 1d}
                """));
        Assets assets = Assets.on(mobula);
        for (String revenue : List.of("100", "120", "100")) {
            write("stage.sh", inFolder("printf " + revenue + " >DIR/staged"));
            assertEquals(0, command(() -> mobula, "apply", file).exitCode());
            assertEquals(
                    RefreshStatus.State.SUCCEEDED, assets.refresh("revenue").state());
            assertEquals(revenue, Files.readString(folder.resolve("report")));
            assertEquals(List.of(), assets.find("revenue").orElseThrow().reasons());
        }
    }

    private static void stage(String file, String country) throws IOException {
        Files.writeString(Path.of(file), country);
    }

    private static String count(Steps w, String file) {
        return w.task("count").cache(DAY).run(() -> Files.readString(Path.of(file)));
    }

    private Run<?> start(String steps, String country) {
        // Like a table in a database: a file that the step names would count by itself.
        String hidden = folder.resolve("staged").toString().replace('/', '@');
        String text = ("{name: sales, inputs: {country: text}, steps: {" + steps + "}, result: '${{ steps.count }}'}")
                .replace("STAGE", "shell: 'echo $C >DIR/staged; echo OK', env: {C: '${{ input.country }}'}")
                .replace("COUNT", "shell: 'cat $(echo " + hidden + " | tr @ /)', cache: 1d");
        return Workflows.on(mobula).start(load(inFolder(text)), Map.of("country", country));
    }

    private String inFolder(String text) {
        return text.replace("DIR", folder.toString());
    }

    private static void assertFollowsTheCountry(Function<String, Run<?>> start) {
        assertCount("France", false, start.apply("France"));
        Run<?> other = start.apply("Italy");
        assertCount("Italy", false, other);
        assertEquals(
                "cache miss: the work of the steps before it has changed",
                countStep(other).note());
        assertCount("Italy", true, start.apply("Italy"));
    }

    private static void assertCount(String country, boolean isCached, Run<?> run) {
        assertContains(country, String.valueOf(run.result()));
        assertEquals(isCached, countStep(run).state() == StepStatus.State.CACHED, countStep(run)::toString);
    }

    private static StepStatus countStep(Run<?> run) {
        return run.steps().stream()
                .filter(step -> step.path().endsWith("count"))
                .toList()
                .getLast();
    }
}
