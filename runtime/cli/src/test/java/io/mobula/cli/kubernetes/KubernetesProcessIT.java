package io.mobula.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.NodeProvider;
import io.mobula.api.resource.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The chart and the provider, against a real API server. The property names the folder with the programs. */
@Timeout(300)
@EnabledIfSystemProperty(named = "tests.kubernetes", matches = ".+")
class KubernetesProcessIT {
    private static final String TYPE = "demo-auto";
    private static final String PODS = "kubectl get pods -o name";

    @TempDir
    Path folder;

    @Test
    void theChartInstallsAndItsAccountCanStartAndStopNodes() throws Exception {
        try (var machine = new Machine(folder)) {
            var kubernetes = ControlPlane.start(machine);
            install(machine);
            assertRefused(
                    "403", () -> open(kubernetes, kubernetes.account("default")).close());
            Path account = kubernetes.account("demo-autoscaler");
            try (NodeProvider.Pool pool = open(kubernetes, account)) {
                assertEquals(
                        Resources.cpus(4).gpus(1).memory(Bytes.of(4L << 30)),
                        pool.types().getFirst().resources());
                for (int number = 0; number < 3; number++) assertEquals(TYPE + "-" + number, pool.start(TYPE));
                assertEquals(
                        "demo-auto-1.demo",
                        machine.run("kubectl get pod demo-auto-1 -o jsonpath={.spec.hostname}.{.spec.subdomain}"));
            }
            try (NodeProvider.Pool next = open(kubernetes, account)) {
                continueWithPodsOfEarlierPool(machine, next);
                Files.writeString(account.resolve("token"), "expired");
                assertRefused("401", next::nodes);
            }
            assertRefused(
                    "at the same time",
                    () -> machine.run("helm upgrade demo ./chart --reuse-values --set image=other"));
            machine.run("helm upgrade demo ./chart --reuse-values --set image=other,holdWorkers=true");
            machine.run("helm uninstall demo");
            machine.await(PODS, String::isEmpty);
            machine.await("kubectl get pvc -o name", claims -> !claims.contains(TYPE));
        }
    }

    private void install(Machine machine) throws Exception {
        Files.createSymbolicLink(
                folder.resolve("chart"),
                Path.of("../../cluster-config/deploy/helm").toRealPath());
        machine.run("kubectl label namespace lab pod-security.kubernetes.io/enforce=restricted");
        machine.run("helm install demo ./chart --set auto.max=3,auto.resources.gpu=1");
        // Three control nodes, two workers and the autoscaler.
        machine.await(PODS, pods -> pods.lines().count() == 6);
    }

    private static void continueWithPodsOfEarlierPool(Machine machine, NodeProvider.Pool pool)
            throws Exception {
        machine.await("kubectl get pvc -o name", claims -> claims.contains("demo-auto-2-data"));
        machine.run("kubectl patch pod demo-auto-1 --subresource=status -p '{\"status\":{\"phase\":\"Failed\"}}'");
        // The finalizer keeps the pod, as a kubelet does while the node stops.
        machine.run("kubectl patch pod demo-auto-0 -p '{\"metadata\":{\"finalizers\":[\"example.org/hold\"]}}'");
        pool.stop("demo-auto-0");
        assertEquals(Map.of("demo-auto-2", TYPE), pool.nodes());
        pool.stop("demo-auto-1");
        assertEquals("demo-auto-1", pool.start(TYPE));
        machine.run("kubectl patch pod demo-auto-0 -p '{\"metadata\":{\"finalizers\":null}}'");
    }

    private NodeProvider.Pool open(ControlPlane kubernetes, Path account) throws IOException {
        return new KubernetesNodeProvider()
                .open(folder, Map.of("templates", TYPE, "server", kubernetes.url(), "account", account.toString()));
    }

    private static void assertRefused(String why, Executable request) {
        String message = assertThrows(IOException.class, request).toString();
        assertTrue(message.contains(why), message);
    }
}
