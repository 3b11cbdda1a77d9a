package io.mobula.workflow.container;

import static io.mobula.workflow.container.ContainersTest.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.ProjectName;
import io.mobula.workflow.Command;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The decisions about pods. {@link PodsProcessIT} runs real ones. */
class PodsTest {
    private static final Command COMMAND = Command.of("true").image("registry.invalid/app:1");

    @TempDir
    private Path folder;

    @AfterEach
    void forgetTheEngine() {
        System.clearProperty(Engines.PROPERTY);
    }

    private static JsonNode json(String text) throws IOException {
        return EngineProgram.json(text.replace('\'', '"'));
    }

    /** Runs a step that is too large for its node, with a kubectl that keeps its pod and refuses it. Each file {@code busy-VERB} delays one request. */
    private String refusal(Command command, double gpus) throws IOException {
        Files.writeString(
                folder.resolve("template"),
                json("{'metadata': {'name': 'sales', 'annotations': {'mobula/projects': 'sales, default-2'}}}")
                        .toString());
        Path kubectl = StandInEngine.script(folder.resolve("kubectl"), """
                #!/bin/sh
                cd "${0%/*}"
                if rm "busy-$1" 2>/dev/null; then echo 'Error from server (TooManyRequests)' >&2; exit 1; fi
                if [ "$2" = podtemplate/sales ]; then cat template; fi
                if [ "$1" = create ] && grep '"kind":"Pod"' "${2#*=}" >pod; then echo violates PodSecurity >&2; exit 1; fi
                if [ "$1" = delete ]; then touch deleted; fi
                """);
        System.setProperty(Engines.PROPERTY, kubectl.toString());
        Workflow<Void, Command.Result> workflow = Workflow.define(
                "large",
                (w, _) -> w.task("Größe_" + "x".repeat(50))
                        .resources(Resources.cpus(5000.5).gpus(gpus).memory(Bytes.gibi(10_000)))
                        .retry(Retry.none())
                        .run(command));
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")))) {
            return assertThrows(WorkflowException.class, Workflows.on(mobula).start(workflow, null)::result)
                    .getMessage();
        }
    }

    @Test
    void theResourcesOfAStepAreThoseOfItsPodAndNotOfItsNode() throws IOException {
        assertContains(refusal(COMMAND.environment("A", "hunter2"), 8), "violates PodSecurity");
        String text = Files.readString(folder.resolve("pod"));
        JsonNode pod = EngineProgram.json(text);
        assertEquals(
                json("{'cpu': '5000.5', 'memory': '10737418240000', 'nvidia.com/gpu': '8'}"),
                pod.at("/spec/containers/0/resources/limits"));
        assertTrue(pod.at("/metadata/name").asString().matches("[a-z0-9-]{63}"), text);
        assertFalse(text.contains("hunter2") || text.contains("CUDA_VISIBLE_DEVICES"), text);
        assertTrue(Files.exists(folder.resolve("deleted")));
    }

    @Test
    void aBusyServerUsesNoRetry() throws IOException {
        for (String verb : List.of("get", "create")) Files.createFile(folder.resolve("busy-" + verb));
        assertContains(refusal(COMMAND, 0), "violates PodSecurity");
    }

    @Test
    void theWaitForABusyServerEndsAtTheLimitForTheStart() {
        var wait = new PodWait("a", System.nanoTime() - Duration.ofMinutes(16).toNanos());
        PodWait.Request<String> busy = () -> {
            throw new IOException("Operation cannot be fulfilled on resourcequotas");
        };
        assertContains(
                assertThrows(IOException.class, () -> wait.repeatWhileBusy(busy))
                        .getMessage(),
                "waits for the API server",
                "within 15 minutes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | requests.cpu=1010m       | requests.cpu=8
            false | requests.cpu=8010m       | requests.cpu=8
            true  | memory=1073741824,pods=1 | memory=1Gi,pods=1
            false | cpu=1,memory=1000000Ki   | cpu=2,memory=1G
            true  | memory=900M              | memory=1e9
            false | count/jobs.batch=1       | count/jobs.batch=0
            """)
    void aPodWaitsOnlyForAQuotaThatCanHoldIt(boolean waits, String requested, String limit) {
        String error = "exceeded quota: team, requested: %s, used: %s, limited: %s".formatted(requested, limit, limit);
        assertEquals(waits, BusyAnswers.awaited(error).isPresent());
    }

    @ParameterizedTest
    @CsvSource({"app, Always, IfNotPresent", "busybox, Always, Always", "app, IfNotPresent, Always"})
    void aPodPullsEachImageOnce(String helperImage, String helperPolicy, String stepPolicy) throws IOException {
        var template = new PodTemplate((ObjectNode)
                json("{'spec': {'containers': [{'name': 'files', 'image': '%s', 'imagePullPolicy': '%s'}]}}"
                        .formatted(helperImage, helperPolicy)));
        var request = new PodRequest(ImageOptions.of("app"), List.of("true"), Map.of(), folder, List.of(), false);
        JsonNode spec =
                new PodManifest("a", request, template, Resources.cpus(1)).pod().path("spec");
        assertEquals(List.of(helperPolicy), spec.path("initContainers").findValuesAsString("imagePullPolicy"));
        assertEquals(
                List.of("IfNotPresent", stepPolicy), spec.path("containers").findValuesAsString("imagePullPolicy"));
    }

    @Test
    void aStepCannotTakeTheTemplateOfAnotherProject() throws IOException {
        assertContains(
                refusal(COMMAND.pod("sales").environment(ProjectName.VARIABLE, "sales"), 0),
                "template sales is not for the project default");
        assertFalse(Files.exists(folder.resolve("pod")));
    }

    @Test
    void workThatNoPodCanDoIsRefusedByName() throws IOException {
        assertContains(refusal(COMMAND.pod("none"), 0), "no pod template none");
        assertContains(refusal(COMMAND, 0.5), "cannot have 0.5 GPUs");
        assertContains(refusal(COMMAND.image("/a.sif"), 0), "cannot run the file /a.sif");
        assertContains(refusal(COMMAND.environment("a.b", ""), 0), "the variable a.b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Waiting | (no room)          | 'conditions': [{'type': 'PodScheduled', 'status': 'False', 'message': 'no room'}]
            Lost    | (Preemption)       | 'conditions': [{'type': 'DisruptionTarget', 'status': 'True', 'reason': 'Preemption'}]
            Failed  | Evicted: full disk | 'phase': 'Failed', 'reason': 'Evicted', 'message': 'full disk'
            Failed  | cannot pull        | 'initContainerStatuses': [{'state': {'waiting': {'reason': 'ErrImageNeverPull'}}}]
            Failed  | cannot pull        | 'containerStatuses': [{'state': {'waiting': {'reason': 'ImagePullBackOff', 'message': 'Back-off pulling image \\'a:429\\': not found'}}}]
            Waiting | for an image       | 'containerStatuses': [{'state': {'waiting': {'reason': 'ImagePullBackOff', 'message': 'Back-off pulling image \\'a\\''}}}]
            Waiting | pull QPS           | 'containerStatuses': [{'state': {'waiting': {'reason': 'ErrImagePull', 'message': 'pull QPS exceeded'}}}]
            Waiting | 429                | 'initContainerStatuses': [{'state': {'waiting': {'reason': 'ErrImagePull', 'message': '429 Too Many Requests'}}}]
            Failed  | cannot start       | 'containerStatuses': [{'state': {'waiting': {'reason': 'CreateContainerConfigError'}}}]
            Failed  | container files    | 'containerStatuses': [{'name': 'files', 'state': {'terminated': {'exitCode': 0}}}]
            Waiting | is starting        | 'containerStatuses': [{'name': 'step', 'state': {'terminated': {'exitCode': 0}}}]
            """)
    void aStatusSaysWhyAPodDoesNotRun(String state, String why, String status) throws IOException {
        assertContains(PodState.of(json("{'status': {" + status + "}}")).toString(), state + "[", why);
    }

    @Test
    void aLogIsShownOnceWhereverItsConnectionBreaks() throws IOException {
        byte[] sent = "@1Z one\n@2Z two\n@2Z twin\n@3Z \n@4Z läst"
                .replace("@", "2026-01-01T00:00:00.")
                .getBytes(UTF_8);
        for (int cut = 0; cut <= sent.length; cut++) {
            var shown = new ByteArrayOutputStream();
            var log = new PodLog(shown);
            log.write(sent, 0, cut);
            var _ = log.reconnect("a");
            log.write(sent);
            assertEquals("one\ntwo\ntwin\n\nläst", shown.toString(UTF_8), "after " + cut + " bytes");
        }
    }

    @Test
    void onlyAnAttemptWithTheSameInputsMayTakeAPod() throws IOException {
        String first = digest("1", "data", "value");
        assertEquals(first, digest("2", "data", "value"));
        assertNotEquals(first, digest("3", "other", "value"));
        assertNotEquals(first, digest("4", "data", "other"));
    }

    private String digest(String attempt, String file, String variable) throws IOException {
        Path work = Files.createDirectories(folder.resolve(attempt).resolve("work"));
        Files.writeString(work.resolve("in"), file);
        var variables = Map.of("MOBULA_ATTEMPT", attempt, "MOBULA_STEP_FOLDER", work.toString(), "A", variable);
        return new PodRequest(ImageOptions.of("a"), List.of("true"), variables, work, List.of(), false).digest();
    }
}
