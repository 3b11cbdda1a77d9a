package io.mobula.controlapi.definitions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.cluster.SharedTestCluster;
import io.mobula.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code on_cluster.py}, which sends seeded Python values through a cluster with TLS. */
@ExtendWith(SharedTestCluster.class)
class PythonValuesProcessIT {
    private static final Path SOURCES =
            Path.of("../../ml-lib/python/src").toAbsolutePath().normalize();

    @ParameterizedTest
    @ValueSource(strings = {"tasks", "steps"})
    void valuesEqualTheirRoundTripThroughPickle(String way, @TempDir Path folder, TestCluster cluster)
            throws Exception {
        assertEqual(way, folder, cluster);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sweep", "training", "serving"})
    @Tag("slow")
    void theValuesOfTheLibrariesDoToo(String way, @TempDir Path folder, TestCluster cluster) throws Exception {
        assertEqual(way, folder, cluster);
    }

    private static void assertEqual(String way, Path folder, TestCluster cluster) throws Exception {
        Path project = Files.createDirectory(folder.resolve("project"));
        for (String file : List.of("on_cluster.py", "generated.py"))
            Files.copy(SOURCES.resolve("test/python/" + file), project.resolve(file));
        Path output = folder.resolve("output");
        var builder = new ProcessBuilder("python3", "-B", "on_cluster.py", way)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("PYTHONPATH", SOURCES.resolve("main/python").toString());
        builder.environment().put("MOBULA_DIR", cluster.dir().toString());
        Process program = builder.start();
        try {
            program.waitFor();
            List<String> lines = Files.readAllLines(output);
            assertEquals("equal", lines.getLast(), () -> String.join("\n", lines));
        } finally {
            program.destroyForcibly();
        }
    }
}
