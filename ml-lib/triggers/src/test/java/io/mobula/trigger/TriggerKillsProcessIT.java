package io.mobula.trigger;

import static io.mobula.trigger.TriggerRig.ECHO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.error.ConnectionException;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cluster.TestCluster;
import io.mobula.config.ApiConfig;
import io.mobula.discovery.SupervisorState;
import io.mobula.workflow.Cause;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A schedule, a folder and a webhook on three control nodes, whose processes are killed in turn and then all at once. */
@Timeout(900)
@Tag("slow")
@Tag("drill")
@Tag("pipeline")
class TriggerKillsProcessIT {
    private static final long PERIOD_MILLIS = 2_000;
    private static final List<String> THREE_CONTROL_NODES = List.of("--control", "3");

    private final List<String> expected = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void noCauseStartsTwoRunsAndNoneIsLost(@TempDir Path inbox) throws Exception {
        Path dir = Files.createTempDirectory("mobula-triggers");
        TestCluster cluster = TestCluster.start(dir, TestCluster.CLASS_PATH, 3, THREE_CONTROL_NODES);
        try (http) {
            try (Mobula mobula = cluster.connect()) {
                mobula.secrets().set("key", TriggerRig.SECRET);
                Triggers triggers = Triggers.on(mobula);
                triggers.set(
                        Trigger.every("times", Duration.ofMillis(PERIOD_MILLIS)).missed(Missed.ALL), ECHO);
                triggers.set(Trigger.files("files", inbox.toString()).pollEvery(Duration.ofSeconds(1)), ECHO);
                triggers.set(Trigger.webhook("hook", "key"), ECHO);
            }
            for (SupervisorState.Node node : cluster.nodes()) {
                addCauses(dir, inbox);
                cluster.kill(node.name());
                awaitRuns(cluster);
            }
            addCauses(dir, inbox);
            cluster.killAll();
            cluster = TestCluster.start(dir, TestCluster.CLASS_PATH, 3, THREE_CONTROL_NODES);
            addCauses(dir, inbox);
            awaitRuns(cluster);
        } finally {
            cluster.close();
        }
    }

    /** Sends the request to every node, as a sender does that gets no answer. */
    private void addCauses(Path dir, Path inbox) throws IOException, InterruptedException {
        String body = "request " + expected.size();
        expected.add(body);
        expected.add(Files.createFile(inbox.resolve("file" + expected.size())).toString());
        for (boolean isAnswered = false; !isAnswered; Thread.sleep(200)) {
            for (String node : List.of("node-1", "node-2", "node-3"))
                isAnswered |= post(new ClusterFolder(dir).nodeData(node).resolve(ApiConfig.URL_FILE), body);
        }
    }

    private boolean post(Path urlFile, String body) throws InterruptedException {
        try {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create(Files.readString(urlFile).strip() + "/api/v1/webhooks/hook"))
                    .header("X-Hub-Signature-256", TriggerRig.signature(body))
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException nodeIsDown) {
            return false;
        }
    }

    private static Mobula connectWhenLed(TestCluster cluster) throws IOException, InterruptedException {
        for (; ; Thread.sleep(200)) {
            try {
                return cluster.connect();
            } catch (ConnectionException noLeader) {
                // The control nodes are still electing one.
            }
        }
    }

    private void awaitRuns(TestCluster cluster) throws IOException, InterruptedException {
        long untilMillis = System.currentTimeMillis() + PERIOD_MILLIS;
        try (Mobula mobula = connectWhenLed(cluster)) {
            Workflows workflows = Workflows.on(mobula);
            for (; ; Thread.sleep(1_000)) {
                var others = new ArrayList<String>();
                var times = new ArrayList<Long>();
                for (RunStatus run : workflows.list()) {
                    if (run.key().startsWith("times@"))
                        times.add(Instant.parse(run.key().substring("times@".length()))
                                .toEpochMilli());
                    else {
                        Cause cause =
                                workflows.find(ECHO, run.id()).orElseThrow().result();
                        others.addAll(cause.kind() == Cause.Kind.FILES ? cause.files() : List.of(cause.body()));
                    }
                }
                times.sort(Comparator.naturalOrder());
                if (others.size() < expected.size() || times.isEmpty() || times.getLast() < untilMillis) continue;
                assertEquals(
                        expected.stream().sorted().toList(),
                        others.stream().sorted().toList());
                for (int i = 1; i < times.size(); i++) assertEquals(PERIOD_MILLIS, times.get(i) - times.get(i - 1));
                return;
            }
        }
    }
}
