package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Command;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
}
