package io.mobula.workflow.container;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.workflow.Programs;
import io.mobula.workflow.Trace;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The container of a command whose JVM is killed with {@code kill -9}. */
class KilledContainerProcessIT {
    @TempDir
    private Path folder;

    /** Takes the folder of the trace and of the engine. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var _ = new StandInEngine(Path.of(arguments[0], "podman")).choose();
        ContainersTest.endless(new Trace(arguments[0])).call();
    }

    @Test
    void theWatchdogRemovesTheContainer() throws Exception {
        StandInEngine engine = StandInEngine.install(folder, "podman");
        engine.tag("localhost/tools:1", 'a');
        Trace trace = Trace.in(folder);
        Process jvm = Programs.start(getClass(), ConnectOptions.embedded().withDirectory(folder), trace.folder());
        try {
            Trace.until(() -> !trace.words().isEmpty());
        } finally {
            jvm.destroyForcibly().waitFor();
        }
        Trace.until(() -> !Trace.isRunning(trace.words().getFirst()));
        assertEquals(1, engine.calls("rm").size());
    }
}
