package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.api.Mobula;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.submit.Jars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what makes starts fast, and would be lost without a message. */
class StartProcessIT {
    private static final String PROGRAM = """
            import io.mobula.api.Mobula;
            import java.util.concurrent.atomic.AtomicLong;

            public class Short {
                public static void main(String[] arguments) {
                    try (Mobula mobula = Mobula.connect()) {
                        long one = mobula.actor().start(AtomicLong::new).call(AtomicLong::incrementAndGet).get();
                        System.out.println(mobula.submit(() -> one + 1).get());
                    }
                }
            }
            """;

    /** The start of logging, the descriptors of Protobuf, and the poller that delays the exit of a JVM. */
    private static final List<String> SLOW_CLASSES =
            List.of("ch.qos.logback.classic.LoggerContext", "io.mobula.wire.proto.Names", "sun.nio.ch.Poller$Pollers");

    @Test
    void aShortProgramLoadsNoSlowParts(@TempDir Path folder) throws Exception {
        Path jar = Jars.compile(folder.resolve("short.jar"), Optional.empty(), Map.of("Short", PROGRAM));
        Path loaded = folder.resolve("loaded.txt");
        JvmCommand jvm = Product.with(jar);
        var plain = new JvmCommand(
                jvm.java(), jvm.classPath(), Optional.empty(), List.of("-Xlog:class+load:file=" + loaded + ":none"));
        try (var cluster = LocalCluster.start(1, List.of("executor.spares=0"))) {
            var builder = new ProcessBuilder(plain.running("Short", List.of()))
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("output.txt").toFile());
            builder.environment().put("MOBULA_ADDRESS", cluster.address());
            builder.environment().put("MOBULA_DIR", cluster.dir().toString());
            Process program = builder.start();
            try {
                assertTrue(program.waitFor(LocalCluster.LIMIT.toSeconds(), TimeUnit.SECONDS));
            } finally {
                program.destroyForcibly();
            }
        }
        assertEquals(List.of("2"), Files.readAllLines(folder.resolve("output.txt")));
        List<String> classes = Files.readAllLines(loaded).stream()
                .map(line -> line.split(" ", 2)[0])
                .toList();
        assertTrue(classes.contains("io.mobula.driver.ClusterDriver"));
        assertEquals(List.of(), SLOW_CLASSES.stream().filter(classes::contains).toList());
    }

    /** A JVM ignores a cache that does not fit its flags. With this flag it refuses to start. */
    @Test
    void nodesAndExecutorsAcceptTheirCaches() throws Exception {
        assumeTrue(Product.node().aotCache().isPresent(), "this build has no AOT caches");
        try (var cluster = LocalCluster.start(1, List.of("node.flags=[\"-XX:AOTMode=on\"]"));
                Mobula mobula = cluster.connect()) {
            assertTrue(mobula.submit(() -> System.getProperty("java.vm.info").contains("sharing"))
                    .get());
        }
    }
}
