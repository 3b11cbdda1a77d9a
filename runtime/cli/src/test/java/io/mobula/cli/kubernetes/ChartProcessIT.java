package io.mobula.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The life of a release of the chart, with real pods of the image. */
@Tag("slow")
@Tag("machines")
@Timeout(1500)
@EnabledIfSystemProperty(named = "tests.images", matches = ".+")
class ChartProcessIT {
    private static final String IN_NODE = "kubectl exec demo-control-0 -c node -- ";
    private static final String SECRET = "kubectl get secret mobula -o jsonpath={.data} | sha256sum";
    private static final String ASK_MODEL = """
            service=$(kubectl get service demo-serve -o jsonpath={.spec.clusterIP})
            kubectl exec client -- timeout 20 wget -qO- http://$service:8000/stage""";

    @Test
    void aReleaseNeedsNoPreparationAndKeepsItsModelThroughAnUpgrade(@TempDir Path folder) throws Exception {
        try (var machine = new Machine(folder)) {
            prepareKubernetes(machine);
            machine.run("helm install demo ./chart --values small-values.yaml --wait --timeout 10m");
            String secret = machine.run(SECRET);
            assertEquals("ca.crt\ndemo-control-0.crt\ndemo-control-0.key", machine.run(IN_NODE + "ls /etc/mobula/tls"));

            machine.run(IN_NODE + "sh -c 'mkdir /tmp/work && cp /mnt/work/* /tmp/work'");
            machine.run(IN_NODE + "mobula serve deploy /tmp/work/model.yaml");
            machine.await(ASK_MODEL, answer -> answer.contains("first"));
            String step = machine.run(IN_NODE + "mobula workflow run /tmp/work/step.yaml");
            assertTrue(step.contains("in lab-demo-steps"), step);

            machine.run("""
                    helm upgrade demo ./chart --reuse-values --wait --timeout 15m \
                      --set 'env[0].name=STAGE,env[0].value=second,auto.min=1,auto.max=1'""");
            assertEquals("second", machine.run("kubectl exec demo-worker-0 -c node -- printenv STAGE"));
            machine.await(ASK_MODEL, answer -> answer.contains("second"));
            machine.await(IN_NODE + "mobula status", table -> table.contains("demo-auto-0"));

            machine.run("helm uninstall demo");
            assertEquals(secret, machine.run(SECRET));
        }
    }

    private static void prepareKubernetes(Machine machine) throws Exception {
        var kubernetes = ControlPlane.start(machine);
        kubernetes.startNode();
        kubernetes.load(Path.of(System.getProperty("tests.images")));
        for (int number = 0; number < 5; number++) kubernetes.addVolume("disk-" + number);
        machine.copyResources("small-values.yaml", "model.yaml", "model.py", "step.yaml");
        machine.run("kubectl create configmap work --from-file=model.yaml,model.py,step.yaml");
        machine.run("kubectl run client --image=" + ControlPlane.BUSYBOX);
        KubernetesProcessIT.linkChart(machine);
    }
}
