package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.cluster.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Ends programs that have deployed, but are not in {@link Serve#await}. */
@EnabledIfSystemProperty(named = "tests.long", matches = "true")
@Timeout(300)
class SignalProcessIT {
    @Test
    void aSignalRemovesOnlyTheDeploymentsThatAProgramHasAddedAndNotKept() throws Exception {
        try (var cluster = TestCluster.start(1);
                Mobula mobula = cluster.connect()) {
            run(cluster, "wait", "first");
            assertEquals(Optional.empty(), Serve.status(mobula));

            run(cluster, "keep", "kept");
            run(cluster, "exit", "left");
            run(cluster, "wait", "kept", "added");
            assertEquals(
                    List.of("kept", "left"),
                    Serve.status(mobula).orElseThrow().deployments().stream()
                            .map(ServeStatus.DeploymentStatus::name)
                            .sorted()
                            .toList());
        }
    }

    private static void run(TestCluster cluster, String ending, String... names) throws Exception {
        ProcessBuilder builder = cluster.tool()
                .command(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SignalProcessIT.class.getName(),
                        cluster.nodes().getFirst().address(),
                        ending,
                        String.join(",", names));
        Process program = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try {
            assertTrue(program.inputReader().lines().anyMatch("deployed"::equals));
            if (!ending.equals("exit")) program.toHandle().destroy();
            program.waitFor();
        } finally {
            program.destroyForcibly();
        }
    }

    /** Arguments: the address of the cluster, the way to end, and the names of the deployments. */
    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.to(arguments[0]));
                Serve serve = Serve.on(mobula).http(0)) {
            for (String name : arguments[2].split(",", -1))
                serve.deployment(name, AtomicLong.class)
                        .resources(Resources.none())
                        .deploy(AtomicLong::new);
            if (arguments[1].equals("keep")) serve.keep();
            System.out.println("deployed");
            if (arguments[1].equals("exit")) System.exit(0);
            new Semaphore(0).acquireUninterruptibly();
        }
    }
}
