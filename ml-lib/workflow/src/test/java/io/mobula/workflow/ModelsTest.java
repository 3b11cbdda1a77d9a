package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.cli.TextTerminal;
import io.mobula.run.mlflow.TestMlflow;
import io.mobula.workflow.cli.ModelsCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(120)
class ModelsTest {
    @TempDir
    private static Path folder;

    private static Mobula mobula;
    private static Models models;
    private static ArtifactStore store;

    @BeforeAll
    static void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        models = Models.on(mobula);
        store = ArtifactStore.folder(folder.resolve("store"));
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    private static Path trained(String weights) throws IOException {
        Path model = Files.createTempDirectory(folder, "model");
        Files.writeString(model.resolve("weights"), weights);
        return model;
    }

    private static int add(String model, String weights) throws IOException {
        return models.add(model, FolderSnapshot.save(store, trained(weights)), Map.of("auc", 0.1f))
                .number();
    }

    private static String command(int exitCode, String... arguments) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        assertEquals(exitCode, new ModelsCommand().run(List.of(arguments), terminal), text::toString);
        return text.toString();
    }

    @Test
    void equalFilesKeepTheirNumber() throws IOException {
        assertEquals(
                List.of(1, 2, 1, 3), List.of(add("same", "a"), add("same", "b"), add("same", "a"), add("same", "c")));
        ModelVersion second = models.get("same@2");
        assertEquals(Map.of("auc", 0.1), second.metrics());
        assertEquals("b", Files.readString(second.copyTo(folder.resolve("copy")).resolve("weights")));
        assertEquals(3, models.get("same").number());
        assertEquals(
                WorkflowException.Code.MODEL_UNKNOWN,
                assertThrows(WorkflowException.class, () -> models.get("same@4"))
                        .code());
    }

    @Test
    void aVersionIsPublishedToMlflowOnceAndComesBackUnchanged() throws IOException {
        Path files = trained("a");
        Files.writeString(Files.createDirectory(files.resolve("in ner")).resolve("a+b%?.txt"), "inner");
        Files.createFile(files.resolve("empty"));
        ModelVersion version = models.add("shared", FolderSnapshot.save(store, files), Map.of("auc", 0.5));
        String name = TestMlflow.unique("shared");
        try (var server = new TestMlflow()) {
            String address = server.uri().toString();
            String said = command(0, "publish", "shared@1", "--mlflow", address, "--as", name, "--alias", "champion");
            assertEquals("shared@1 is models:/" + name + "/1 at " + address + ".", said.strip());
            Mlflow mlflow = Mlflow.at(server.uri());
            assertEquals("models:/" + name + "/2", mlflow.publish(models.get("shared@" + add("shared", "b")), name));
            assertEquals("models:/" + name + "/1", mlflow.publish(version, name));
            assertEquals(Map.of("auc", "0.5"), server.runs(name).getFirst().metrics());

            Path back = folder.resolve("back");
            assertEquals("models:/" + name + "/1", mlflow.download("models:/" + name + "@champion", back));
            assertEquals(version.files().id(), FolderSnapshot.save(store, back).id());
            assertThrows(IOException.class, () -> mlflow.download("models:/" + name + "/2", back));
            var unknown = assertThrows(
                    IOException.class, () -> mlflow.download("models:/" + name + "@other", folder.resolve("none")));
            assertTrue(unknown.getMessage().contains("not found"), unknown::getMessage);
            assertThrows(
                    IllegalArgumentException.class, () -> mlflow.download("models:/" + name, folder.resolve("none")));
        }
    }

    @Test
    void anAliasMovesOnlyFromWhereItWasSeen() throws IOException {
        int first = add("race", "a");
        int second = add("race", "b");
        assertTrue(models.compareAndSetAlias("race", "champion", Optional.empty(), first));
        assertFalse(models.compareAndSetAlias("race", "champion", Optional.empty(), second));
        assertTrue(models.compareAndSetAlias("race", "champion", models.find("race@champion"), second));
        assertEquals(
                List.of(2, 1),
                models.history("race", "champion").stream()
                        .map(Models.AliasMove::number)
                        .toList());
    }

    @Test
    void aBlockedVersionGetsNoAlias() throws IOException {
        int number = add("blocked", "a");
        Assets.on(mobula).check("blocked", new AssetCheck("fair", CheckLevel.BLOCK, false, ""));
        var refusal = assertThrows(WorkflowException.class, () -> models.setAlias("blocked", "champion", number));
        assertEquals(WorkflowException.Code.ASSET_CHECK_FAILED, refusal.code());
    }

    @Test
    void aVersionWithAnAliasOutlivesTheOthersWithItsChecks() throws IOException {
        models.setAlias("old", "champion", add("old", "a"));
        Assets.on(mobula).check("old", new AssetCheck("fair", CheckLevel.BLOCK, false, ""));
        int dropped = add("old", "b");
        FolderSnapshot newest = FolderSnapshot.save(store, trained("c"));
        for (int i = 0; i < 200; i++) models.add("old", newest, Map.of());
        assertEquals(Optional.empty(), models.find("old@" + dropped));
        assertEquals(1, models.get("old@champion").number());
        assertEquals(Optional.of("fair"), models.get("old@champion").blockedBy().map(AssetCheck::name));
        assertEquals(3, models.get("old").number());
    }

    @Test
    void aCommandStepAddsAVersionWithItsRunAndMetrics() {
        ModelCommand train = Command.of("sh", "-c", "mkdir out; echo '{\"loss\": 2}' > out/metrics.json")
                .model("fitted", "out", store);
        Workflow<Void, Command.Result> fit = Workflow.define(
                "fit", Void.class, (w, _) -> w.task("train").produces("fitted").run(train));
        Run<Command.Result> run = Workflows.on(mobula).start(fit, null);
        assertEquals("", run.result().text());
        assertEquals(Optional.of(run.id()), models.get("fitted@1").run());
        assertEquals(Map.of("loss", 2.0), models.get("fitted@1").metrics());
    }

    @Test
    void theCommandAddsVersionsAndMovesAliases() throws IOException {
        command(
                0,
                "add",
                "cli",
                trained("a").toString(),
                "auc=0.5",
                "--store",
                folder.resolve("store").toString());
        assertTrue(command(0, "add", "cli", trained("b").toString()).contains("cli@2"));
        command(0, "alias", "cli", "champion", "1", "--from", "0");
        assertTrue(command(1, "alias", "cli", "champion", "2", "--from", "0").contains("has version 1"));
        JsonNode shown = JsonMapper.shared().readTree(command(0, "show", "cli@champion", "--json"));
        assertEquals(0.5, shown.at("/versions/0/metrics/auc").asDouble());
    }
}
