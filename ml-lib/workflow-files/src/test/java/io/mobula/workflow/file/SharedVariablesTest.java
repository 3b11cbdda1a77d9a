package io.mobula.workflow.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.Values;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.expression.Data;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class SharedVariablesTest extends FolderTests {
    private static final String MANIFEST = """
            source: shop
            vars: {bucket: test, tag: v1}
            environments: {dev: {}, prod: {vars: {bucket: live}}}
            """;

    private static String reading(String name) {
        return "name: " + name + "\nsteps: {a: {value: '${{ vars." + name + " }}'}}\n";
    }

    private String result(Workflow<Map<String, Object>, Object> workflow) {
        return Data.text(Workflows.on(mobula).start(workflow, null).result());
    }

    @Test
    void aChangedValueShowsInThePlanAndTheVersionsOfOnlyItsReaders() throws IOException {
        put("p/mobula.yaml", MANIFEST);
        put("p/a.yaml", reading("bucket"));
        put("p/more/b.yaml", reading("tag"));
        run(0, "apply p --env dev");

        String change = "~ vars.bucket: \"test\" -> \"live\"";
        assertContains(change, run(3, "plan p --env prod --check"));
        assertContains("1 changed, 0 removed, 1 up to date", run(0, "apply p --env prod"));
        assertContains(change, command(() -> mobula, "diff", "bucket").out());
        run(0, "plan p --env prod --check");
        assertEquals(
                1,
                run(2, "plan p --env prd")
                        .lines()
                        .filter(line -> line.contains("has no environment"))
                        .count());
    }

    @Test
    void aVersionHasTheHashThatReleaseBab90e384GaveIt() throws IOException {
        put("mobula.yaml", "vars: {bucket: test, tag: v1}\n");
        Workflows.on(mobula).register(WorkflowFile.load(put("w.yaml", reading("bucket"))));
        assertEquals(
                "16ebdc0b4fd3c0fd6bbe24dd27de8b0799d98d3d0b3ca4e7848e64015c69e2f3",
                Workflows.on(mobula).versions("bucket").get(1).hash());
    }

    @Test
    void aDefinitionHasItsVariablesAmongItsFiles() {
        byte[] text = reading("size").getBytes(UTF_8);
        byte[] value = {'7'};
        var released = new FileDefinition(
                "w.yaml", new TreeMap<>(Map.of("w.yaml", text, "\0vars.size", value)), getClass(), "null");

        assertEquals(
                "7",
                Data.text(Workflows.on(mobula)
                        .start(Workflow.define("size", Object.class, released), "")
                        .result()));

        var today = FileDefinition.of(
                "w.yaml", FileSet.stored(Map.of("w.yaml", text), Map.of("size", value)), getClass(), "null");
        var values = new Values(RunStorage.of(mobula), getClass().getClassLoader());
        assertEquals(
                values.digest(released, part -> part).sha256(),
                values.digest(today.asHashed(), part -> part).sha256());
    }

    @Test
    void aCachedStepRunsAgainOnlyForAnotherValueThatItReads() throws IOException {
        put("mobula.yaml", MANIFEST);
        Path calls = folder.resolve("calls");
        Path file = put("w.yaml", """
                name: w
                steps:
                  a: {shell: echo $B >> $F, env: {B: "${{ vars.bucket }}", F: "%s"}, cache: 1d}
                  b: {value: "${{ vars.tag }}"}
                """.formatted(calls));
        result(WorkflowFile.load(file, "dev"));
        result(WorkflowFile.load(file, "prod"));
        put("mobula.yaml", MANIFEST.replace("v1", "v2"));
        result(WorkflowFile.load(file, "dev"));
        assertEquals(List.of("test", "live"), Files.readAllLines(calls));
    }

    @Test
    void theNearestManifestWinsAndAWorkflowKeepsItsValues() throws IOException {
        Path top = put("mobula.yaml", MANIFEST);
        put("parts/inner.yaml", reading("tag"));
        put("team/mobula.yaml", "vars: {tag: v2}");
        var workflow = WorkflowFile.load(put("team/w.yaml", """
                name: w
                vars: {url: "s3://${{ vars.bucket }}"}
                steps: {a: {workflow: ../parts/inner.yaml}}
                result: ${{ vars.url }}/${{ steps.a }}
                """), "prod");
        Files.delete(top);
        assertEquals("s3://live/v2", result(workflow));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "+1",
                "1.50",
                "007",
                "'12'",
                "~",
                "''",
                "'$${{ x }}'",
                "{a b: [true, 'c, d', {}]}",
                "\"\\\\ \\\" \\n\\t\\x7f\\x85\\U00002028 ü😀\""
            })
    void aSharedValueMeansTheSameAsOneInTheFile(String value) {
        String vars = "vars: {x: " + value + "}\n";
        String own = load(vars + reading("x")).fingerprint().hash();
        write("mobula.yaml", vars);
        assertEquals(own, load(reading("x")).fingerprint().hash());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {vars: {x: 1}, environments: {p: {vars: {y: 2}}}} | mobula.yaml:1:42: the variable "y" has no default
            {vars: {x: 1}, environments: {p: {x: 2}}}         | mobula.yaml:1:35:
            vars: {x: ['${{ run.id }}']}                      | a manifest has no expressions
            vars: [x]                                         | mobula.yaml:1:7:
            vars: {x: 1, own: 2}                              | w.yaml:1:8: mobula.yaml has this variable too
            """)
    void mistakesHaveTheirPlaces(String manifest, String message) {
        write("mobula.yaml", manifest);
        assertContains(message, mistakes(write("w.yaml", "vars: {own: 1}\n" + reading("x"))));
    }

    @Test
    void aFileOfAnotherToolIsLeftAlone() {
        write("mobula.yaml", "kind: Service\n---\nkind: Pod\n");
        assertEquals("x", load("vars: {x: 1}\n" + reading("x")).name());
    }

    @Test
    void anEnvironmentDecidesWhichTriggersAndNotificationsExist() throws IOException {
        put("p/mobula.yaml", MANIFEST);
        String file = reading("tag") + """
                triggers: {t: {cron: "@yearly", start-paused: "${{ true }}", when: &live "${{ vars.bucket == 'live' }}"}}
                notify: {n: {command: [echo], on: retrying, when: *live}}
                """;
        put("p/a.yaml", file);
        assertContains("; paused", run(0, "apply p --env prod"));
        String plan = run(0, "plan p --env dev");
        assertContains("- trigger tag.t", plan);
        assertContains("- notification tag.n", plan);
        put("p/mobula.yaml", "vars: {bucket: test, tag: v1}");
        assertContains("expected true or false", mistakes(put("p/a.yaml", file.replace(" == 'live'", ""))));
        assertContains("known before the run", mistakes(put("p/a.yaml", file.replace("vars.bucket", "run.id"))));
    }

    @Test
    void aForgottenEnvironmentIsRefused() throws IOException {
        put("p/mobula.yaml", MANIFEST);
        Path file = put("p/a.yaml", reading("bucket"));
        String refusal = "Add --env with one of: dev, prod";
        assertContains(refusal, run(2, "apply p"));
        assertContains(
                refusal, runOrRetry(() -> mobula, file, "retry", "bucket-1").err());
    }

    @Test
    void aNearerDefaultCannotHideTheValueOfAnEnvironment() throws IOException {
        put("p/mobula.yaml", MANIFEST);
        put("p/team/mobula.yaml", "vars: {bucket: team-test}");
        Path file = put("p/team/a.yaml", reading("bucket"));
        assertContains("this default would hide", run(2, "plan p --env prod"));
        put("p/team/mobula.yaml", "{vars: {bucket: team-test}, environments: {prod: {vars: {bucket: team}}}}");
        assertEquals("team", result(WorkflowFile.load(file, "prod")));
    }

    @Test
    void aCatalogNeedsAnEnvironmentOnceTheWorkflowWasAppliedWithOne() throws IOException {
        put("p/mobula.yaml", "source: shop\n");
        put("p/catalog.yaml", "root: test\nenvironments: {dev: {}, prod: {root: live}}\n");
        Path file = put("p/a.yaml", "name: a\ncatalog: catalog.yaml\nsteps: {a: {value: 1}}\n");
        run(0, "apply p");
        run(0, "apply p");
        run(0, "apply p --env prod");

        String refusal = "was applied with the environment \"prod\", and now no environment is chosen."
                + " Add --env with one of: dev, prod";
        assertContains(refusal, run(1, "plan p"));
        assertContains(refusal, run(1, "apply p --take-over"));
        assertContains(refusal, command(() -> mobula, "apply", file.toString()).err());
        run(0, "plan p --env prod --check");

        assertContains("1 changed", run(0, "apply p --env dev"));
        put("p/catalog.yaml", "root: test\n");
        assertContains("No changes", run(0, "apply p"));
        put("p/catalog.yaml", "root: test\nenvironments: {prod: {root: live}}\n");
        run(0, "apply p");
    }
}
