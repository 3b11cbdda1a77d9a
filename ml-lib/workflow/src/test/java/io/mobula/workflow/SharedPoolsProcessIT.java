package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import io.mobula.workflow.StepStatus.State;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool that two builds of a program use on one cluster. */
@Tag("slow")
@Tag("pipeline")
class SharedPoolsProcessIT {
    private static final Signal<String> ANSWER = Signal.of("answer", String.class);

    /** Notes the process of its decider, and holds a mutex until it gets a signal. */
    private static Workflow<Void, String> locked(Trace trace) {
        return Workflow.durable(
                "locked",
                (w, _) -> w.block("b").pool(Pool.mutex("db")).run(() -> {
                    trace.note(Long.toString(ProcessHandle.current().pid()));
                    return w.signal(ANSWER);
                }));
    }

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            Workflows.on(mobula).start(locked(new Trace(arguments[0])), null);
        }
    }

    @Test
    void aMutexHoldsAcrossBuildsAndTheDeathOfADecider(@TempDir Path folder) throws Exception {
        Trace trace = Trace.in(folder);
        Path added = Files.createDirectory(folder.resolve("added"));
        Files.writeString(added.resolve("version.txt"), "2");
        String otherBuild = System.getProperty("java.class.path") + File.pathSeparator + added;
        try (var cluster = TestCluster.start(1, "mobula.control.node-timeout=20s");
                Mobula mobula = cluster.connect()) {
            assertEquals(
                    0,
                    Programs.start(otherBuild, getClass(), cluster.options(), trace.folder())
                            .waitFor());
            Run<?> first = Workflows.on(mobula).find("locked-1").orElseThrow();
            Trace.awaitStep(first, "b/answer", State.WAITING);
            Run<String> second = Workflows.on(mobula).start(locked(trace), null);
            second.send(ANSWER, "second");
            Trace.awaitStep(second, "b", State.WAITING);
            ProcessHandle.of(Long.parseLong(trace.words().getFirst()))
                    .orElseThrow()
                    .destroyForcibly();
            Trace.until(() -> trace.words().size() > 1);
            assertEquals(
                    List.of("for pool db"),
                    second.steps().stream().map(StepStatus::note).toList());
            first.send(ANSWER, "first");
            assertEquals("first second", first.result() + " " + second.result());
            assertEquals(3, trace.words().stream().distinct().count());
        }
    }
}
