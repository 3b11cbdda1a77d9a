package io.mobula.python.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Python tests of remote functions on two nodes. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class RemoteProcessIT {
    /** The last test kills a node. */
    private static final List<String> FILES = List.of(
            "test_remote_tasks.py",
            "test_remote_actors.py",
            "test_remote_code.py",
            "test_remote_map.py",
            "test_remote_state.py",
            "test_remote_java.py",
            "test_remote_settings.py",
            "test_remote_programs.py");

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void theTestsPassOnACluster(@TempDir Path folder) throws Exception {
        Path dir = Files.createTempDirectory("mobula-remote");
        Path output = folder.resolve("output");
        String classPath = System.getProperty("tests.product", System.getProperty("java.class.path"));
        try (var cluster = TestCluster.start(dir, classPath, 2, "store.memory=256 MiB")) {
            var builder = new ProcessBuilder("python3", "-m", "pytest", "--quiet", "--exitfirst", "--tb=short")
                    .directory(Path.of("src/test/python").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.command().addAll(FILES);
            Map<String, String> variables = builder.environment();
            variables.put("PYTHONDONTWRITEBYTECODE", "1");
            variables.put("TESTS_CLUSTER_DIR", dir.toString());
            variables.put(
                    "TESTS_LAST_NODE_PID",
                    Long.toString(cluster.nodes().getLast().pid()));
            Process tests = builder.start();
            try {
                assertEquals(0, tests.waitFor(), Files.readString(output));
            } finally {
                tests.destroyForcibly();
            }
        }
    }
}
