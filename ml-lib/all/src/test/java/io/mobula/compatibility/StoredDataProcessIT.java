package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import io.mobula.compatibility.EarlierProgram.Line;
import io.mobula.compatibility.EarlierProgram.Tally;
import io.mobula.serve.Serve;
import io.mobula.train.checkpoint.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Opens the data that {@link EarlierProgram} stored with an earlier release. */
class StoredDataProcessIT {
    @TempDir
    private Path dir;

    @BeforeEach
    void unpack() throws IOException {
        StoredData.unpack("0.1.0-snapshot.zip", dir);
    }

    @Test
    void anActorAndADeploymentOfAnEarlierClusterAnswer() throws Exception {
        try (var cluster = StoredData.startCluster(dir);
                Mobula mobula = cluster.connect()) {
            var tally = mobula.find(Tally.class, "tally").orElseThrow();
            TestCluster.whenRestarted(() -> tally.call(actor -> actor.add(0)));
            assertEquals(7, tally.call(actor -> actor.add(4)).get());
            try (Serve serve = Serve.on(mobula).keep()) {
                // The stored replica has ended with its cluster. The call waits for the replacement.
                assertEquals(
                        5.0,
                        serve.handle("line", Line.class)
                                .call(line -> line.at(2))
                                .get());
            }
        }
    }

    @Test
    void aTrainingRunResumesFromAnEarlierCheckpoint() {
        Path files = dir.resolve("files");
        assertArrayEquals(
                new double[] {3, 0},
                Checkpoint.open(files.resolve("stored/step-000000000003")).load(double[].class));
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            assertEquals(3, EarlierProgram.train(mobula, files));
        }
    }

    /** Programs that read the results of sweeps find every column and every field again. */
    @Test
    void theResultsOfASweepKeepTheirForm() throws IOException {
        Path files = dir.resolve("files");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            var results = EarlierProgram.sweep(mobula);
            results.toCsv(dir.resolve("now.csv"));
            results.toJson(dir.resolve("now.json"));
        }
        assertTrue(columns(dir.resolve("now.csv")).containsAll(columns(files.resolve("sweep.csv"))));
        assertTrue(fields(dir.resolve("now.json")).containsAll(fields(files.resolve("sweep.json"))));
    }

    private static List<String> columns(Path csv) throws IOException {
        return List.of(Files.readAllLines(csv).getFirst().split(",", -1));
    }

    private static Set<String> fields(Path json) {
        var paths = new TreeSet<String>();
        collect("", JsonMapper.shared().readTree(json.toFile()), paths);
        return paths;
    }

    private static void collect(String path, JsonNode node, Set<String> paths) {
        paths.add(path + " " + node.getNodeType());
        if (node.isObject())
            node.properties().forEach(field -> collect(path + "/" + field.getKey(), field.getValue(), paths));
        if (node.isArray()) node.forEach(element -> collect(path + "/*", element, paths));
    }
}
