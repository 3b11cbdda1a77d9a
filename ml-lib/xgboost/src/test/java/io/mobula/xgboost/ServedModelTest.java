package io.mobula.xgboost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.serve.Serve;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.Models;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import ml.dmlc.xgboost4j.java.Booster;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoost;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

@EnabledIfSystemProperty(named = "tests.models", matches = "true")
class ServedModelTest {
    private static final String ROW = "{\"f0\": 3, \"f1\": 1}";

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    /** Adds a version, and returns what XGBoost itself predicts for {@link #ROW}. */
    private float add(Models models, int rounds) throws Exception {
        var rows = new DMatrix(new float[] {0, 1, 1, 0, 2, 0, 3, 1}, 4, 2, Float.NaN);
        rows.setLabel(new float[] {0, 0, 8, 9});
        Booster booster = XGBoost.train(rows, Map.of("nthread", 1), rounds, Map.of(), null, null);
        Path files = Files.createTempDirectory(folder, "model");
        // Not saveModel, which can crash after other tests have unloaded copies of the native library
        // (docs/xgboost.md).
        Files.write(files.resolve("model.ubj"), booster.toByteArray("ubj"));
        models.add("delays", FolderSnapshot.save(ArtifactStore.folder(folder.resolve("store")), files), Map.of());
        return booster.predict(rows)[3][0];
    }

    private HttpResponse<String> post(Serve serve, String path, String json) throws Exception {
        return client.send(
                HttpRequest.newBuilder(serve.uri().resolve(path))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static void assertAnswers(float expected, HttpResponse<String> answer, String pointer) {
        assertEquals(200, answer.statusCode(), answer.body());
        assertEquals(
                expected,
                JsonMapper.shared().readTree(answer.body()).at(pointer).asDouble(),
                1e-6);
    }

    @Test
    void servesTheVersionThatTheAliasHadAtTheDeploy() throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                Serve serve = Serve.on(mobula).http(0)) {
            Models models = Models.on(mobula);
            float first = add(models, 1);
            float second = add(models, 5);
            models.setAlias("delays", "champion", 1);
            serve.model("delays@champion").deploy();
            models.setAlias("delays", "champion", 2);
            assertAnswers(first, post(serve, "/delays", ROW), "/prediction");
            assertEquals("[delays]", models.get("delays@1").deployments().toString());

            assertAnswers(first, post(serve, "/delays", "{\"f1\": 1, \"id\": 7, \"f0\": 3}"), "/prediction");
            for (String wrong : List.of("", ", \"F1\": 1", ", \"f1\": \"1\"", ", \"f1\": 1" + "0".repeat(40))) {
                HttpResponse<String> refusal = post(serve, "/delays", "{\"f0\": 3" + wrong + "}");
                assertEquals(400, refusal.statusCode(), refusal.body());
                assertTrue(refusal.body().contains("f1"), refusal.body());
            }

            serve.model("delays@champion").deploy();
            assertAnswers(second, post(serve, "/delays", ROW), "/prediction");
            String tensors = """
                    {"inputs": [{"name": "rows", "datatype": "FP32", "shape": [1, 2], "data": [3, 1]}]}""";
            assertAnswers(second, post(serve, "/v2/models/delays/versions/2/infer", tensors), "/outputs/0/data/0");
        }
    }
}
