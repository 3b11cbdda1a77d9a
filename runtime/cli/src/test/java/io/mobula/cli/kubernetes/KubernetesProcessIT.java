package io.mobula.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.NodeProvider;
import io.mobula.api.resource.Resources;
import io.mobula.cli.control.ControlReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The chart, the provider and the operator against a real API server. No pod runs, so the tests choose their states. */
@Tag("slow")
@Tag("machines")
@Timeout(600)
@EnabledIfSystemProperty(named = "tests.kubernetes", matches = ".+")
class KubernetesProcessIT {
    private static final String TYPE = "demo-auto";
    private static final String PODS = "kubectl get pods -o name";
    private static final String MAY_NODE = "kubectl auth can-i --as system:serviceaccount:lab:demo-node ";
    private static final Instant READY = Instant.parse("2020-01-01T00:00:00Z");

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
                        Resources.cpus(3.5).gpus(1).memory(Bytes.of(1L << 30)),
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
            assertRefused("worker.cpus is", () -> machine.run("helm template ./chart --set worker.cpus=many"));
            assertEquals("yes", machine.run(MAY_NODE + "create pods --namespace lab-demo-steps"));
            assertRefused(": no", () -> machine.run(MAY_NODE + "create pods"));
            machine.run("helm uninstall demo");
            machine.await(PODS, String::isEmpty);
            machine.await("kubectl get pvc -o name", claims -> !claims.contains(TYPE));
        }
    }

    @Test
    void anUpgradeNeedsTheSameVersionAndStopsNoControlNodeWhileAnotherIsDown() throws Exception {
        try (var machine = new Machine(folder)) {
            var kubernetes = ControlPlane.start(machine);
            linkChart(machine);
            machine.run("""
                    git -C chart/../../.. archive --prefix=released/ f9ca2fbd:cluster-config/deploy/helm | tar -x
                    helm install old ./released --set worker.replicas=0""");
            assertRefused("helm uninstall old -n lab", () -> machine.run("helm upgrade old ./chart --reuse-values"));
            machine.run("helm uninstall old");
            machine.await(PODS, String::isEmpty);

            machine.run("helm install demo ./chart --set worker.replicas=0");
            // Three control nodes and the operator.
            machine.await(PODS, pods -> pods.lines().count() == 4);
            markReady(machine, "demo-control-1");
            markReady(machine, "demo-control-2");
            machine.run("""
                    helm upgrade demo ./chart --reuse-values --set image=second
                    kubectl wait statefulsets --all --for=jsonpath={.status.observedGeneration}=2 --timeout=5m""");
            try (var api = KubernetesApi.connect(kubernetes.url(), kubernetes.account("demo-operator"))) {
                var operator = new Operator(api, "demo");
                assertRefused(
                        "would not fit",
                        () -> new ClusterSecret(api, "mobula").createIfMissing(operator.pods(), folder));
                replaceTwoPods(machine, operator);
            }
        }
    }

    private static void replaceTwoPods(Machine machine, Operator operator) throws Exception {
        String images = "kubectl get pods -l app.kubernetes.io/component=control -o jsonpath={..containers..image}";
        Instant settled = READY.plusSeconds(60);
        assertInstanceOf(Rollout.Repair.class, operator.roll(silentFor(0), settled));
        machine.await(images, all -> all.matches("second mobula.* mobula.*"));
        assertEquals(new Rollout.Wait("demo-control-0 is not ready"), operator.roll(silentFor(0), settled));

        markReady(machine, "demo-control-0");
        machine.await("kubectl get pdb demo -o jsonpath={.status.disruptionsAllowed}", "1"::equals);
        assertInstanceOf(Rollout.Wait.class, operator.roll(silentFor(0), settled.minusSeconds(1)));
        assertInstanceOf(Rollout.Wait.class, operator.roll(silentFor(60_000), settled));
        assertInstanceOf(Rollout.Replace.class, operator.roll(silentFor(0), settled));
        machine.await(images, all -> all.matches("second mobula.* second"));
    }

    private static Operator.ControlLog silentFor(long millis) {
        return () -> new ControlReport("a", 1, List.of(new ControlReport.Keeper("a", "a:1", "a", true, 1, millis)));
    }

    private static void markReady(Machine machine, String pod) throws Exception {
        machine.run("""
                kubectl patch pod %s --subresource=status \
                  -p 'status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "%s"}]}'
                """.formatted(pod, READY));
    }

    /** Makes the chart available as {@code ./chart}, and demands the strictest level of Pod Security of it. */
    static void linkChart(Machine machine) throws Exception {
        Files.createSymbolicLink(
                machine.folder().resolve("chart"),
                Path.of("../../cluster-config/deploy/helm").toRealPath());
        machine.run("kubectl label namespace lab pod-security.kubernetes.io/enforce=restricted");
    }

    private static void install(Machine machine) throws Exception {
        linkChart(machine);
        machine.run("""
                helm install demo ./chart --set auto.max=3,auto.resources.gpu=1,auto.cpus=3500m \
                  --set podAnnotations.port=1,worker.podAnnotations.port=2,podLabels.shared=true,serviceAccount.annotations.role=r \
                  --set-json 'worker.volumes=[{"name":"big","emptyDir":{}}],worker.volumeMounts=[{"name":"big","mountPath":"/tmp"}]'
                """);
        // Three control nodes, two workers, the operator and the autoscaler.
        machine.await(PODS, pods -> pods.lines().count() == 7);
        assertEquals("1 1 1 2 2", machine.run("kubectl get pods -l shared=true -o jsonpath={..annotations.port}"));
        assertEquals("r", machine.run("kubectl get serviceaccount demo-node -o jsonpath={..annotations.role}"));
    }

    private static void continueWithPodsOfEarlierPool(Machine machine, NodeProvider.Pool pool) throws Exception {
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
