package io.mobula.compatibility;

import static io.mobula.compatibility.Programs.assertEnds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import io.mobula.workflow.Workflows;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.cfg.PackageVersion;

/** Runs {@link OtherLibraries} with the older Netty and Jackson that the POM copies to {@code target/other-libraries}. */
@Tag("drill")
@Tag("slow")
@EnabledIfSystemProperty(
        named = "tests.product",
        matches = ".+",
        disabledReason = "Run it with: mobula verify --part drills")
class OtherLibrariesProcessIT {
    private static final String ANSWER = "shoe 42, Netty 4.1.68.Final, Jackson " + PackageVersion.VERSION;

    @TempDir
    private Path dir;

    @Test
    void aProgramKeepsItsNettyAndSharesTheNewerJackson() throws Exception {
        Path folder = Files.createDirectory(dir.resolve("mobula"));
        try (var cluster = TestCluster.start(folder, TestCluster.CLASS_PATH, 1, "executor.spares=0", "api.port=off");
                var programs = new Programs(folder);
                Mobula mobula = cluster.connect()) {
            var address = Map.of("MOBULA_ADDRESS", cluster.nodes().getFirst().address());
            assertEnds(0, ANSWER, programs.start(classPath(), OtherLibraries.class, List.of(), address));

            // The program has ended, so the next executor has the node's engine.
            cluster.killExecutors(cluster.nodes().getFirst().name());
            assertEnds(
                    0,
                    "order-1",
                    programs.mobula(TestCluster.CLASS_PATH, "runs", "start", "order", OtherLibraries.ORDER));
            assertEquals(
                    ANSWER, Workflows.on(mobula).find("order-1").orElseThrow().result(Duration.ofMinutes(2)));
        }
    }

    private static String classPath() {
        Stream<String> own = Stream.of("target/test-classes", "target/other-libraries/*");
        Stream<String> mobula = Stream.of(TestCluster.CLASS_PATH.split(File.pathSeparator))
                .filter(jar -> !new File(jar).getName().matches("(netty|jackson)-.*"));
        return Stream.concat(own, mobula).collect(Collectors.joining(File.pathSeparator));
    }
}
