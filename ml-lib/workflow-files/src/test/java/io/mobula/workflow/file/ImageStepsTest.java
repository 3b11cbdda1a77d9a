package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.workflow.Command;
import io.mobula.workflow.Workflow;
import java.util.List;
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
                            .anyMatch(change -> change.startsWith("~ a: body")),
                    tag);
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
