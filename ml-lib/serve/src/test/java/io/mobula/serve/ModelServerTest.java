package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.serve.infer.BadRequest;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.AssetCheck;
import io.mobula.workflow.Assets;
import io.mobula.workflow.CheckLevel;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.Models;
import io.mobula.workflow.Run;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ready server for registered models, and deployment files that name them. */
class ModelServerTest extends SharedServeFixture {
    private static final String ENTRY = """
            class-path: classes
            listen: {port: 0}
            deployments:
              api:
                model: applied@latest
                files: [words]
                token-secret: token
                environment-secrets: {KEY: key}
                replicas: 1
            """;

    private Path folder;

    @BeforeEach
    void useNewFolder(@TempDir Path fresh) {
        folder = fresh;
    }

    private Path files(Map<String, String> contents) throws IOException {
        Path files = Files.createTempDirectory(folder, "model");
        for (var file : contents.entrySet()) Files.writeString(files.resolve(file.getKey()), file.getValue());
        return files;
    }

    private void add(String model, Map<String, String> contents) throws IOException {
        Models.on(mobula)
                .add(
                        model,
                        FolderSnapshot.save(ArtifactStore.folder(folder.resolve("store")), files(contents)),
                        Map.of());
    }

    private List<List<String>> deploymentsOfVersions(String model) {
        return IntStream.of(1, 2)
                .mapToObj(number -> Models.on(mobula).get(model + "@" + number).deployments())
                .toList();
    }

    @Test
    void aRegisteredModelServesRowsAndTensorsAndIsPinnedUntilItsRemoval() throws Exception {
        add("line", Map.of("slope.txt", "2"));
        add("line", Map.of("slope.txt", "3"));
        serve.model("line@1").deploy();
        assertEquals("200 {\"y\":8.0}", ask("POST /line", "{\"x\":4}"));
        assertEquals("400 {\"error\":\"x is no number\"}", ask("POST /line", "{\"x\":\"four\"}"));
        assertEquals(List.of(List.of("line"), List.of()), deploymentsOfVersions("line"));

        Handle<ModelServer> handle = serve.model("line@latest").deploy();
        assertEquals(
                Map.of("y", 12.0),
                handle.call(server -> server.predict(Map.of("x", 4))).get());
        assertHas(
                "\"data\":[3.0,6.0]",
                ask(
                        "POST /v2/models/line/versions/2/infer",
                        "{\"inputs\":[{\"name\":\"x\",\"datatype\":\"FP64\",\"shape\":[2],\"data\":[1,2]}]}"));
        assertEquals(List.of(List.of("line"), List.of("line")), deploymentsOfVersions("line"));

        serve.rollback("line");
        assertEquals("200 {\"y\":8.0}", ask("POST /line", "{\"x\":4}"));

        var provider = new DeploymentFile.Provider();
        assertEquals(Set.of("line"), provider.versions(mobula).keySet());
        serve.remove("line");
        assertEquals(Map.of(), provider.versions(mobula));
        assertEquals(List.of(List.of(), List.of()), deploymentsOfVersions("line"));
    }

    @Test
    void aShadowWhoseModelHasFailedACheckIsNotPromoted() throws Exception {
        add("judged", Map.of("slope.txt", "2"));
        serve.model("judged@1").deploy();
        add("judged", Map.of("slope.txt", "3"));
        serve.model("judged@2").shadow(100).deploy();
        Assets.on(mobula).check("judged", new AssetCheck("fair", CheckLevel.BLOCK, false, ""));

        var refused = assertThrows(ServeException.class, () -> serve.promote("judged"));
        Workflows workflows = Workflows.on(mobula);
        ServeFixture.until(() -> workflows.find("rollout.judged-1").isPresent());
        Run<?> rollout = workflows.find("rollout.judged-1").orElseThrow();
        rollout.send(RolloutWorkflow.DECISION, new RolloutWorkflow.Decision(100, false));

        assertEquals(ServeException.Code.MODEL_NOT_SERVABLE, refused.code());
        assertHas(
                "failed the check 'fair'",
                assertThrows(WorkflowException.class, rollout::result).getMessage());
        assertEquals("200 {\"y\":8.0}", ask("POST /judged", "{\"x\":4}"));
    }

    @Test
    void aWrongRowFailsAloneAndTheOthersKeepTheirPlaces() throws IOException {
        try (var server = new ModelServer(files(Map.of("slope.txt", "2")))) {
            List<Object> answers = server.answer(List.of(Map.of("x", 1), Map.of(), Map.of("x", 3)));
            assertEquals(Map.of("y", 2.0), answers.get(0));
            assertInstanceOf(BadRequest.class, ((Batches.Failure) answers.get(1)).thrown());
            assertEquals(Map.of("y", 6.0), answers.get(2));
        }
    }

    @Test
    void aModelWithoutExactlyOneKnownFormatIsRefusedBeforeItIsDeployed() throws IOException {
        add("both", Map.of("slope.txt", "2", "second.txt", ""));
        add("foreign", Map.of("MLmodel", ""));
        Map.of("both@1", "several formats", "foreign@1", "add \"python: mlflow\"")
                .forEach((reference, reason) -> {
                    var refused = assertThrows(
                            ServeException.class, () -> serve.model(reference).deploy());
                    assertEquals(ServeException.Code.MODEL_NOT_SERVABLE, refused.code());
                    assertHas(reason, refused.getMessage());
                });
        assertHas(
                "has no model",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> serve.deployment("none", ModelServer.class)
                                        .deploy())
                        .getMessage());
        assertEquals(List.of(), serve.status().deployments());
    }

    private String hash(String text) throws IOException {
        try (var file = new DeploymentFile.Provider().open(Files.writeString(folder.resolve("serve.yaml"), text))) {
            return file.hash("api", mobula);
        }
    }

    @Test
    void theHashOfAnEntryChangesWithAllThatItWouldDeployAndWithNothingElse() throws Exception {
        add("applied", Map.of("slope.txt", "2"));
        Path code = Files.writeString(
                Files.createDirectory(folder.resolve("classes")).resolve("settings"), "a");
        Path word =
                Files.writeString(Files.createDirectory(folder.resolve("words")).resolve("en"), "a");
        mobula.secrets().set("token", "0123456789abcdef");
        mobula.secrets().set("key", "first key");
        String first = hash(ENTRY);
        assertEquals(first, hash(ENTRY.replace("[words]", "\n      - words # a comment")));
        assertEquals(first, hash(ENTRY + "  other: {model: applied@1}\n"));

        var hashes = new ArrayList<>(List.of(
                first,
                hash(ENTRY.replace("replicas: 1", "replicas: 2")),
                hash(ENTRY.replace("port: 0", "port: 8000"))));
        Files.writeString(code, "longer");
        hashes.add(hash(ENTRY));
        Files.writeString(word, "longer");
        hashes.add(hash(ENTRY));
        Files.move(word, word.resolveSibling("de"));
        hashes.add(hash(ENTRY));
        add("applied", Map.of("slope.txt", "3"));
        hashes.add(hash(ENTRY));
        hashes.add(hash(ENTRY.replace("applied@latest", "models:/applied/1")));
        assertEquals(hashes.stream().distinct().toList(), hashes);

        mobula.secrets().remove("key");
        assertHas(
                "serve.yaml:8:",
                assertThrows(RuntimeException.class, () -> hash(ENTRY)).getMessage());
    }
}
