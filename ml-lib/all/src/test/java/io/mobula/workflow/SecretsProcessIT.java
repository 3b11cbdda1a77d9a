package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.Secret;
import io.mobula.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("pipeline")
class SecretsProcessIT {
    private static final String PATIENT = "control.node-timeout=20s";

    /** A submitted program that prints the secret. */
    public static final class Careless {
        private Careless() {}

        public static void main(String[] arguments) {
            try (Mobula mobula = Mobula.connect()) {
                System.out.println(
                        "program printed " + mobula.secrets().read("db").reveal());
            }
        }
    }

    @Test
    @Timeout(300)
    void aSecretAppearsInNoFileAndNoCommandLineOfACluster(@TempDir Path own) throws Exception {
        String value = UUID.randomUUID().toString();
        Path dir = Files.createTempDirectory("mobula-secrets");
        try (var cluster = TestCluster.start(dir, TestCluster.CLASS_PATH, 1, PATIENT)) {
            Path file = Files.writeString(own.resolve("value"), value + "\n");
            TestCluster.command(dir, "secret", "set", "db", "--file", file.toString());
            try (Mobula mobula = cluster.connect()) {
                SecretUses.inTasksAndActors(mobula, value);
                SecretUses.inSteps(mobula, value);
                SecretUses.inADeployment(mobula, value);
                mobula.submit(SecretsProcessIT::printOutsideTheTask).get();
                assertTrue(ProcessHandle.current()
                        .descendants()
                        .noneMatch(process ->
                                process.info().commandLine().orElse("").contains(value)));
            }
            TestCluster.command(dir, "submit", jar(own).toString(), "--main", Careless.class.getName());
            var _ = cluster.stop();

            assertEquals(List.of(), SecretUses.filesWith(value, dir));
            for (String who : List.of("task", "actor", "step", "command", "pool", "program"))
                assertFalse(SecretUses.filesWith(who + " printed ***", dir).isEmpty(), who);
        }
    }

    /** Threads that inherit nothing print to the log of the process. */
    private static void printOutsideTheTask() throws InterruptedException {
        Secret secret = Secret.read("db");
        Thread.ofPlatform()
                .inheritInheritableThreadLocals(false)
                .start(() -> System.out.println("pool printed " + secret.reveal()))
                .join();
    }

    private static Path jar(Path folder) throws Exception {
        Path jar = folder.resolve("careless.jar");
        String name = Careless.class.getName().replace('.', '/') + ".class";
        try (var out = new JarOutputStream(Files.newOutputStream(jar));
                var code = Careless.class.getResourceAsStream("/" + name)) {
            out.putNextEntry(new JarEntry(name));
            code.transferTo(out);
        }
        return jar;
    }

    @Test
    @Timeout(300)
    void aSecretSurvivesTheLossOfTheLeaderARestartAndANewToken(@TempDir Path own) throws Exception {
        Path dir = Files.createTempDirectory("mobula-secrets");
        String noSpares = "executor.spares=0";
        try (var first =
                TestCluster.start(dir, TestCluster.CLASS_PATH, 3, List.of("--control", "3"), PATIENT, noSpares)) {
            try (Mobula mobula = first.connect()) {
                mobula.secrets().set("db", "hunter2");
            }
            TestCluster.command(dir, "cluster", "control", "transfer", "node-2");
            try (Mobula mobula = first.connect()) {
                first.kill("node-2");
                assertEquals("hunter2", readInATask(mobula));
            }
            var _ = first.stop();

            Path earlier = Files.copy(dir.resolve("token"), own.resolve("token"));
            Files.writeString(dir.resolve("token"), UUID.randomUUID() + "\n");
            var second = TestCluster.start(dir, TestCluster.CLASS_PATH, 3, PATIENT, noSpares);
            try (Mobula mobula = second.connect()) {
                assertFalse(mobula.secrets().list().getFirst().readable());
                TestCluster.command(dir, "secret", "rekey", earlier.toString());
                assertEquals("hunter2", readInATask(mobula));
            } finally {
                var _ = second.stop();
            }
        }
    }

    private static String readInATask(Mobula mobula) {
        return mobula.submit(() -> Secret.read("db").reveal()).get();
    }
}
