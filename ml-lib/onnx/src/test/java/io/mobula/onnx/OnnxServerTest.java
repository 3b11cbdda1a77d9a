package io.mobula.onnx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeCommand;
import io.mobula.serve.spi.OpenModel;
import io.mobula.train.feature.FeatureEncoder;
import io.mobula.train.feature.Features;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.Models;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@EnabledIfSystemProperty(named = "tests.models", matches = "true")
class OnnxServerTest {
    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    private record Output(Mobula mobula, StringWriter text) implements CommandProvider.Terminal {
        @Override
        public PrintWriter out() {
            return new PrintWriter(text);
        }

        @Override
        public PrintWriter err() {
            return out();
        }

        @Override
        public void table(List<String> titles, List<List<String>> rows) {
            throw new AssertionError("deploy prints no table");
        }
    }

    private Path negation(int type) throws IOException {
        Path model = Files.createDirectories(folder.resolve("model"));
        Files.write(model.resolve("model.onnx"), OnnxFiles.of("Neg", type));
        return model;
    }

    private void assertAnswers(Serve serve, String path, String json, int status, String text) throws Exception {
        HttpResponse<String> answer = client.send(
                HttpRequest.newBuilder(serve.uri().resolve(path))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertEquals(status, answer.statusCode(), answer.body());
        assertTrue(answer.body().contains(text), answer.body());
    }

    private static <R> List<Map<String, Object>> predict(OpenModel<R> model, List<Map<String, ?>> rows)
            throws Exception {
        return model.predict(rows.stream().map(model::read).toList());
    }

    @Test
    void aModelFromAFileAnswersExactlyAndRefusesWrongInputs() throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                Serve serve = Serve.on(mobula).http(0)) {
            var files = FolderSnapshot.save(ArtifactStore.folder(folder.resolve("store")), negation(OnnxFiles.INT64));
            Models.on(mobula).add("minus", files, Map.of());
            Models.on(mobula).setAlias("minus", "champion", 1);
            Path file =
                    Files.writeString(folder.resolve("serve.yaml"), "deployments: {minus: {model: minus@champion}}");
            var terminal = new Output(mobula, new StringWriter());
            int exit = new ServeCommand().run(List.of("deploy", file.toString()), terminal);
            assertEquals(0, exit, terminal.text().toString());
            assertTrue(
                    terminal.text().toString().contains("with model minus@1"),
                    terminal.text().toString());

            assertAnswers(serve, "/minus", "{\"x\": [1, 9007199254740993]}", 200, "{\"y\":[-1,-9007199254740993]}");
            assertAnswers(serve, "/minus", "{\"z\": [1, 2]}", 400, "is missing");
            assertAnswers(serve, "/minus", "{\"x\": [1, 2], \"scale\": 2}", 400, "is unknown");
            assertAnswers(serve, "/minus", "{\"x\": [1, 2, 3]}", 400, "a list of 3");
            assertAnswers(serve, "/minus", "{\"x\": [1, 2.5]}", 400, "2.5 in place of a value of type INT64");
            assertAnswers(serve, "/minus", "{\"x\": [1, null]}", 400, "null in place");
            String tensors = """
                    {"inputs": [{"name": "x", "datatype": "%s", "shape": [2, 2], "data": [1, 2, 3, 4]}]}""";
            assertAnswers(serve, "/v2/models/minus/infer", tensors.formatted("INT64"), 200, "[-1,-2,-3,-4]");
            assertAnswers(serve, "/v2/models/minus/infer", tensors.formatted("FP32"), 400, "INT64");
        }
    }

    @Test
    void eachRowOfABatchIsEncodedAndGetsItsOwnAnswer() throws Exception {
        Path model = negation(OnnxFiles.FLOAT);
        List<Map<String, ?>> rows = List.of(Map.of("origin", "SFO", "hour", 7), Map.of("origin", "JFK", "hour", 9));
        FeatureEncoder.fit(rows, Features.numbers("hour"), Features.categories("origin"))
                .save(model);
        try (OpenModel<?> open = new OnnxFormat().open(model)) {
            assertEquals(
                    "[{y=[-7.0, -1.0]}, {y=[-9.0, -0.0]}]", predict(open, rows).toString());
        }
    }

    @Test
    void aRowGetsTheAnswerThatItGetsAloneAlsoIfTheModelMixesRows() throws Exception {
        Files.write(folder.resolve("model.onnx"), OnnxFiles.softmaxOverRows());
        List<Map<String, ?>> rows = List.of(Map.of("x", List.of(1, 2)), Map.of("x", List.of(3, 5)));
        try (OpenModel<?> open = new OnnxFormat().open(folder)) {
            for (int batch = 0; batch < 20; batch++)
                assertEquals(
                        "[{y=[1.0, 1.0]}, {y=[1.0, 1.0]}]", predict(open, rows).toString());
        }
    }

    @Test
    void anEncoderThatDoesNotFitAndADamagedFileAreRefused() throws IOException {
        Path model = negation(OnnxFiles.FLOAT);
        FeatureEncoder.fit(List.of(), Features.numbers("hour")).save(model);
        String misfit = assertThrows(IllegalArgumentException.class, () -> new OnnxFormat().open(model))
                .getMessage();
        assertTrue(misfit.contains("[rows, 1]"), misfit);

        Files.writeString(model.resolve("model.onnx"), "not a model");
        String damage = assertThrows(IOException.class, () -> new OnnxFormat().open(model))
                .getMessage();
        assertTrue(damage.contains("cannot read model.onnx"), damage);
    }
}
