package io.mobula.workflow.container;

import static io.mobula.cli.kubernetes.ControlPlane.BUSYBOX;
import static io.mobula.workflow.container.ContainersTest.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.api.resource.Bytes;
import io.mobula.cli.kubernetes.ControlPlane;
import io.mobula.cli.kubernetes.Machine;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Command;
import io.mobula.workflow.Programs;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Steps as real pods, with only the rights that the manual lists. */
@Tag("slow")
@Tag("machines")
@Timeout(300)
@EnabledIfSystemProperty(named = "tests.kubernetes", matches = ".+")
class PodsProcessIT {
    private static final String WITHOUT_SHELL = "localhost/bare:1";

    private static final String SETUP = """
            install -D "$(command -v busybox)" bare/app/ash
            tar -C bare -c . | podman import --change 'ENTRYPOINT=["/app/ash","-c"]' --change 'CMD ["exit 7"]' \\
              --change WORKDIR=/app - localhost/bare:1
            podman save --output bare.tar localhost/bare:1
            kubectl create serviceaccount node
            kubectl create namespace sales
            kubectl label namespace sales pod-security.kubernetes.io/enforce=restricted
            kubectl -n sales create serviceaccount warehouse
            kubectl -n sales create secret generic login --from-literal=LOGIN=anna
            kubectl create clusterrolebinding steps --clusterrole=steps --serviceaccount=lab:node
            kubectl create -f - <<END
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: steps}
            rules:
              - {apiGroups: [""], resources: [pods], verbs: [create, get, list, watch, delete]}
              - {apiGroups: [""], resources: [pods/log, podtemplates], verbs: [get]}
              - {apiGroups: [""], resources: [pods/exec], verbs: [create, get]}
              - {apiGroups: [""], resources: [secrets], verbs: [create, delete]}
              - {apiGroups: [batch], resources: [jobs], verbs: [create, get, patch, delete]}
            ---
            apiVersion: v1
            kind: PodTemplate
            metadata: {name: sales, annotations: {mobula/projects: "sales, default"}}
            template:
              metadata: {namespace: sales, labels: {team: north}}
              spec:
                serviceAccountName: warehouse
                securityContext: {runAsUser: 1234, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
                containers:
                  - name: step
                    image: replaced
                    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                    envFrom: [{secretRef: {name: login}}]
                    env: [{name: TEAM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['team']"}}}]
            ---
            apiVersion: v1
            kind: PodTemplate
            metadata: {name: tools, annotations: {mobula/projects: "*"}}
            template: {spec: {containers: [{name: step, image: replaced}, {name: files, image: "localhost/busybox:1"}]}}
            END
            """;

    /** A step that runs until the test lets it end. Its output says which attempt has made its pod. */
    private static final Workflow<Void, Command.Result> WAITING = Workflow.define(
            "waiting",
            (w, _) -> w.task("a")
                    .cpus(0.2)
                    .retry(Retry.none())
                    .run(shell("echo attempt $MOBULA_ATTEMPT; until [ -e end ]; do sleep 0.2; done; echo done")));

    @TempDir
    private static Path home;

    private static Machine machine;
    private static Path kubectl;
    private static Mobula mobula;

    @TempDir
    private Path folder;

    @BeforeAll
    @Timeout(600)
    static void startKubernetes() throws Exception {
        machine = new Machine(home);
        var kubernetes = ControlPlane.start(machine);
        kubernetes.startNode();
        machine.run(SETUP);
        kubernetes.load(home.resolve("bare.tar"));
        Path account = kubernetes.account("node");
        Files.writeString(account.resolve("config"), """
                clusters: [{name: test, cluster: {server: "%s", certificate-authority: ca.crt}}]
                users: [{name: node, user: {tokenFile: token}}]
                contexts: [{name: test, context: {cluster: test, user: node, namespace: lab}}]
                current-context: test
                """.formatted(kubernetes.url()));
        kubectl =
                StandInEngine.script(account.resolve("kubectl"), """
                #!/bin/sh
                home=${0%%/*}
                if rm "$home/fail-$1" 2>/dev/null; then echo connection refused >&2; exit 1; fi
                exec env -i HOME="$home" KUBECONFIG="$home/config" '%s/kubectl' "$@"
                """.formatted(System.getProperty("tests.kubernetes")));
        System.setProperty(Engines.PROPERTY, kubectl.toString());
        mobula = connect(home.resolve("mobula"));
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        machine.await("kubectl get pods,secrets,jobs -A -l mobula/step -o name", String::isEmpty);
    }

    @AfterAll
    static void stopKubernetes() throws IOException {
        System.clearProperty(Engines.PROPERTY);
        try (var _ = machine) {
            if (mobula != null) mobula.close();
        }
    }

    private static Mobula connect(Path directory) {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(directory));
    }

    private static Command shell(String code) {
        return Command.of("sh", "-ec", code).image(BUSYBOX);
    }

    private static Run<Command.Result> start(Task<Command.Result> body, Bytes memory) {
        Workflow<Void, Command.Result> workflow = Workflow.define(
                "pods",
                (w, _) ->
                        w.task("a").cpus(0.5).memory(memory).retry(Retry.none()).run(body));
        return Workflows.on(mobula).start(workflow, null);
    }

    private static Run<Command.Result> start(Task<Command.Result> body) {
        return start(body, Bytes.mebi(64));
    }

    private static String failure(Run<?> run) {
        return assertThrows(WorkflowException.class, run::result).getMessage();
    }

    /** Returns the name of the pod. */
    private static String awaitPodOfAttempt(int attempt) throws Exception {
        machine.await(
                "kubectl exec $(kubectl get pods -o name) -c files -- cat output", ("attempt " + attempt)::equals);
        return machine.run("kubectl get pods -o jsonpath={.items[0].metadata.name}");
    }

    private static void letEnd(String pod) throws Exception {
        machine.run("kubectl exec " + pod + " -c files -- touch work/end");
    }

    @Test
    void filesOutputWordsAndSecretsTravelUnchanged() {
        byte[] data = new byte[12 << 20];
        new Random(1).nextBytes(data);
        mobula.secrets().set("key", "first\n$(second)");
        String code =
                "printf 'a\\377'; printf '\\r' >/dev/stdout; echo noise >&2; ln -s in/data ' -x'; echo \"$0|$KEY|$(ls /run/secrets /var/run/secrets)\" >text";
        Command.Result result = start(Command.of("sh", "-c", code, "$(KEY) $$ ä")
                        .image(BUSYBOX)
                        .file("in/data", data)
                        .output(" -x")
                        .output("text")
                        .withSecrets(Map.of("KEY", "key")))
                .result();
        assertArrayEquals(new byte[] {'a', -1, '\r'}, result.output().bytes());
        assertArrayEquals(data, result.file(" -x").bytes());
        assertEquals("$(KEY) $$ ä|first\n$(second)|\n", result.file("text").text());
    }

    @Test
    void aTemplateGivesTheNamespaceTheAccountSecretsAndANamedUser() {
        Command command = shell(
                        "echo $(whoami) $HOME $LOGIN $TEAM $(cat /var/run/secrets/*/*/namespace); df /dev/shm; umask 77; : >out")
                .pod("sales")
                .sharedMemory(Bytes.mebi(100))
                .output("out");
        assertContains(start(command, Bytes.mebi(200)).result().text(), "mobula /tmp anna north sales\n", " 102400 ");
    }

    @Test
    void anImageWithoutAShellRunsItsEntryPointInItsOwnFolder() {
        Command command = Command.ofImage(WITHOUT_SHELL, "echo logged; pwd >$MOBULA_STEP_FOLDER/out")
                .workdir("image")
                .output("out");
        Command.Result result = start(command.pod("tools")).result();
        assertEquals(
                List.of("", "/app\n"), List.of(result.text(), result.file("out").text()));
        assertContains(failure(start(Command.ofImage(WITHOUT_SHELL).pod("tools"))), "exit code 7");
        assertContains(failure(start(command)), "If the image lacks sh or tar");
        assertContains(failure(start(Command.of("ls").image(WITHOUT_SHELL).pod("tools"))), "exit code", "/bin/sh");
    }

    @Test
    void aFailureHasItsCodeItsErrorsAndItsReport() {
        Run<?> run = start(shell("echo one >&2; sleep 3; echo why >report; printf two >&2; exit 3")
                .output("report", ArtifactStore.at(folder.toString()))
                .keepAfterFailure());
        assertContains(failure(run), "exit code 3. one\ntwo");
        assertEquals(1, run.artifacts().size());
    }

    @Test
    void aProgramIsKilledAtItsMemory() {
        assertContains(
                failure(start(shell("a=x; for i in $(seq 28); do a=$a$a; done"))), "exit code 137", "memory of 64 MiB");
    }

    @Test
    void anImageThatCannotBePulledFailsWithTheReason() {
        assertContains(failure(start(shell(":").image("127.0.0.1:1/none"))), "cannot pull the image 127.0.0.1:1/none");
    }

    @Test
    void aStepWaitsForAFullQuotaAndFailsIfItCanNeverFit() throws Exception {
        machine.run("kubectl create quota team --hard=pods=1,requests.memory=1Gi");
        try {
            Run<?> first = start(shell("sleep 600"));
            machine.await("kubectl get pods -o name", pods -> !pods.isEmpty());
            Run<Command.Result> second = start(shell("echo done"));
            machine.await("kubectl get secrets -l mobula/step -o name | wc -l", "2"::equals);
            assertContains(failure(start(shell(":"), Bytes.gibi(2))), "exceeded quota: team");
            first.cancel();
            assertEquals("done\n", second.result().text());
        } finally {
            machine.run("kubectl delete quota team");
        }
    }

    @Test
    void aCancelEndsAPodThatFitsNoMachineAndOneThatRuns() throws Exception {
        Run<?> large = start(shell(":"), Bytes.gibi(50_000));
        machine.await("kubectl get pods -o yaml", pods -> pods.contains("Insufficient memory"));
        large.cancel();
        nothingIsLeft();
        Run<?> running = Workflows.on(mobula).start(WAITING, null);
        var _ = awaitPodOfAttempt(1);
        running.cancel();
        assertContains(failure(running), "cancelled");
    }

    @Test
    void neitherAnEvictionNorABrokenConnectionUsesARetry() throws Exception {
        Run<Command.Result> run = Workflows.on(mobula).start(WAITING, null);
        machine.run("""
                echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%1$s"}}' |
                  kubectl create --raw /api/v1/namespaces/lab/pods/%1$s/eviction -f -""".formatted(awaitPodOfAttempt(1)));
        String second = awaitPodOfAttempt(2);
        for (String verb : List.of("get", "logs", "exec")) Files.createFile(kubectl.resolveSibling("fail-" + verb));
        letEnd(second);
        assertEquals("attempt 2\ndone\n", run.result().text());
    }

    /** Takes the folder of Mobula and the path of kubectl. */
    public static void main(String[] arguments) {
        System.setProperty(Engines.PROPERTY, arguments[1]);
        var _ = Workflows.on(connect(Path.of(arguments[0])))
                .start(WAITING, null)
                .result();
    }

    private String podOfKilledProgram() throws Exception {
        Process jvm = Programs.start(
                getClass(), ConnectOptions.embedded().withDirectory(folder), folder.toString(), kubectl.toString());
        try {
            return awaitPodOfAttempt(1);
        } finally {
            jvm.destroyForcibly().waitFor();
        }
    }

    @Test
    void aPodIsFoundAgainAfterAKillAndAfterAnOrderlyEnd() throws Exception {
        String pod = podOfKilledProgram();
        try (Mobula second = connect(folder)) {
            var _ = Workflows.on(second).find(WAITING, "waiting-1").orElseThrow();
            machine.await(
                    "kubectl get job " + pod + " -o jsonpath={.spec.activeDeadlineSeconds}",
                    seconds -> Long.parseLong(seconds) >= 2 * PodLease.TERM.toSeconds());
        }
        letEnd(pod);
        try (Mobula third = connect(folder)) {
            assertEquals(
                    "attempt 1\ndone\n",
                    Workflows.on(third)
                            .find(WAITING, "waiting-1")
                            .orElseThrow()
                            .result()
                            .text());
        }
    }

    @Test
    void kubernetesEndsAPodWhoseLeaseHasRunOut() throws Exception {
        machine.run("kubectl patch job " + podOfKilledProgram() + " -p '{\"spec\": {\"activeDeadlineSeconds\": 1}}'");
        nothingIsLeft();
    }
}
