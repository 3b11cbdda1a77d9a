package io.mobula.controlapi.definitions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.controlapi.cluster.OneNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code in_kernel.py}, which uses a node from the cells of a real kernel. */
@Tag("slow")
class JupyterProcessIT {
    private static final Path SOURCES =
            Path.of("../../ml-lib/python/src").toAbsolutePath().normalize();

    /** The node's workers use {@code python3}, so the kernel needs its version. */
    private static final List<String> WITH_KERNEL =
            List.of("uv", "run", "--no-project", "--python=python3", "--with=ipykernel,nbclient,numpy,cloudpickle");

    @ParameterizedTest
    @ValueSource(strings = {"edits", "days_job", "progress"})
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void theCellsPass(String cells, @TempDir Path cluster, @TempDir Path project) throws Exception {
        Path output = cluster.resolve("output");
        try (var node = new OneNode(cluster)) {
            var builder = new ProcessBuilder()
                    .directory(project.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.command().addAll(WITH_KERNEL);
            builder.command().addAll(List.of(SOURCES + "/test/python/in_kernel.py", cells));
            builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
            builder.environment().put("PYTHONPATH", SOURCES + "/main/python");
            builder.environment().put("MOBULA_ADDRESS", node.api().uri().toString());
            builder.environment().put("MOBULA_TOKEN", node.api().token());
            Process program = builder.start();
            try {
                assertEquals(0, program.waitFor(), Files.readString(output));
            } finally {
                program.descendants().forEach(ProcessHandle::destroyForcibly);
                program.destroyForcibly();
            }
        }
    }
}
