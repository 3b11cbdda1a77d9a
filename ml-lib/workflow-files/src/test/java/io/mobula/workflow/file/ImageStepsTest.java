package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.workflow.Command;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageStepsTest extends FileTests {
    private static String step(String keys) {
        return "name: boxed\nvars: {tag: '1'}\ninputs: {name: text}\nsteps:\n  a: {" + keys + "}\n";
    }

    @Test
    void aStepWithAnImageIsTheCommandOfJava() {
        Workflow<Void, Command.Result> inJava =
                Workflow.define("boxed", (w, _) -> w.task("a", Command.of("ls").image("localhost/a:1")));
        for (String tag : List.of("${{ vars.tag }}", "2"))
            assertEquals(
                    tag.equals("2"),
                    load(step("command: [ls], image: 'localhost/a:" + tag + "'"))
                            .fingerprint()
                            .changesFrom(inJava.fingerprint())
                            .stream()
                            .anyMatch(change -> change.startsWith("~ a: its code")),
                    tag);
    }

    @Test
    void theOptionsOfAnImageAreThoseOfJava() {
        Command command = Command.ofImage("a:1")
                .workdir("image")
                .pull(Command.Pull.NEVER)
                .sharedMemory(Bytes.gibi(2))
                .pod("gpu");
        Workflow<Void, Command.Result> inJava = Workflow.define("boxed", (w, _) -> w.task("a", command));
        assertEquals(inJava.fingerprint().hash(), load("""
                name: boxed
                steps:
                  a:
                    image: {name: "a:1", entrypoint: true, workdir: image, pull: never, shared-memory: 2GiB, pod: gpu}
                    command: []
                """).fingerprint().hash());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            shell: ls, image: {pull: never}                       | "name" is missing
            shell: ls, image: {name: a, workdir: app}             | Give an absolute path
            shell: ls, image: {name: a, pull: daily}              | missing
            shell: ls, image: {name: a, shared-memory: 0MiB}      | more than 0
            shell: ls, image: {name: a, pod: --all}               | not the name of a pod template
            shell: ls, image: {name: a, pod: '${{ input.name }}'} | must be known before the run
            script: a.sh, image: {name: a, workdir: image}        | a script runs in the step's folder
            command: [], image: a                                 | expected a program
            """)
    void aWrongOptionIsAMistake(String keys, String message) {
        assertContains(message, mistakes(write("w.yaml", step(keys))));
    }

    @Test
    void anEntryPointHasNoOutputToRead() {
        String file = step("command: [], image: {name: a, entrypoint: true}") + "result: ${{ steps.a.json }}";
        assertContains("has no field", mistakes(write("w.yaml", file)));
    }

    /** The step is too large for the node, so it begins only if it counts as a pod. */
    @Test
    void aPodRefusesALocalAsset() {
        Path kubectl = write("kubectl", "#!/bin/sh\n");
        assertTrue(kubectl.toFile().setExecutable(true));
        var workflow = load("""
                name: boxed
                catalog: {assets: {sum: out/sum.txt}}
                steps:
                  a: {command: [python, app.py, "${{ run.id }}"], image: {name: a, workdir: /app}, produces: sum, cpus: 5000, retry: 0}
                """);
        System.setProperty("mobula.executor.container-engine", kubectl.toString());
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")))) {
            Run<?> run = Workflows.on(mobula).start(workflow, Map.of());
            assertContains(
                    "The asset 'sum' is at",
                    assertThrows(WorkflowException.class, run::result).getMessage());
        } finally {
            System.clearProperty("mobula.executor.container-engine");
        }
    }

    /** The stand-in for podman writes the output, and prints its arguments. */
    @Test
    void theAssetsOfACatalogAreMounted() throws IOException {
        Files.createDirectories(folder.resolve("in,put"));
        write("in,put/a.csv", "x\n");
        Path engine = write("podman", """
                #!/bin/sh
                [ "$1" = image ] && exec echo %s 1
                touch "${0%%/*}/out/sum.txt"
                printf '%%s\\n' "$@"
                """.formatted("a".repeat(64)));
        assertTrue(engine.toFile().setExecutable(true));
        var workflow = load("""
                name: boxed
                catalog: {assets: {rows: "in,put/*.csv", sum: out/sum.txt}}
                steps:
                  a: {shell: "true", image: alpine, reads: rows, produces: sum}
                """);
        System.setProperty("mobula.executor.container-engine", engine.toString());
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")))) {
            String words = ((Command.Result)
                            Workflows.on(mobula).start(workflow, Map.of()).result())
                    .text();
            assertContains("bind,\"source=%s/in,put\",\"destination=%1$s/in,put\",readonly\n".formatted(folder), words);
            assertContains("bind,source=%s/out,destination=%1$s/out\n".formatted(folder), words);
            assertContains("/assets.json,readonly\n", words);
        } finally {
            System.clearProperty("mobula.executor.container-engine");
        }
    }

    @Test
    void anImageMustBeAFixedNameOfAProgramStep() {
        assertContains(
                "is not the name of an image", mistakes(write("w.yaml", step("shell: ls, image: --privileged"))));
        assertContains(
                "must be known before the run",
                mistakes(write("w.yaml", step("shell: ls, image: '${{ input.name }}'"))));
        assertContains("image", mistakes(write("w.yaml", step("sleep: 1s, image: alpine"))));
    }

    @Test
    void theResultOfAnEntryPointDoesNotBecomeAnEmptyText() {
        String file = step("command: [], image: {name: a, entrypoint: true}, outputs: [out]")
                + "  b: {command: [echo, '${{ %s }}'], join: all-done}";
        assertContains("steps.a has no text", mistakes(write("w.yaml", file.formatted("steps.a"))));
        for (String allowed : List.of("steps.a.files.out", "succeeded(steps.a)"))
            assertEquals("boxed", load(file.formatted(allowed)).name());
    }

    @Test
    void anEmptyNameChoosesNoPodTemplate() {
        assertEquals(
                load(step("shell: ls, image: a")).fingerprint().hash(),
                load(step("shell: ls, image: {name: a, pod: ''}")).fingerprint().hash());
    }
}
