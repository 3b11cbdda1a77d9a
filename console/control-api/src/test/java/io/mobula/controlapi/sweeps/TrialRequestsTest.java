package io.mobula.controlapi.sweeps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cluster.Until;
import io.mobula.controlapi.ApiFixture;
import io.mobula.controlapi.operation.ApiJson;
import io.mobula.tune.Display;
import io.mobula.tune.SavedFolder;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import io.mobula.tune.state.FolderParts;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class TrialRequestsTest {

    private static final Tuner<Map<String, Object>, Map<String, Object>> TUNER = Tuner.over(SearchSpace.open())
            .minimize("loss")
            .trials(1)
            .display(Display.NONE)
            .resume();

    @TempDir
    private static Path folder;

    private static ApiFixture api;

    @BeforeAll
    static void start() {
        api = ApiFixture.embedded(folder);
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    private static ApiFixture.Answer send(String json) {
        return api.post("/api/v1/sweeps/sweep.asked-1/requests", ApiJson.MAPPER.readTree(json.replace('\'', '"')));
    }

    @Test
    void aProgramAddsAsksAndTells() {
        var sweep = TUNER.start(api.session(), "asked");
        send("{'action': 'add', 'config': {'depth': null}}").ok();
        assertEquals("trial-00", send("{'action': 'ask'}").ok().at("/trial/id").asString());
        String suggest = "{'action': 'suggest', 'trial': 0, 'name': 'depth', 'domain': %s}";
        for (String wrong :
                List.of("{}", "{'range': [1, 2.5]}", "{'uniform': [2, 1]}", "{'choice': [1]}", "{'normal': [0, 1]}"))
            assertEquals(400, send(suggest.formatted(wrong)).status(), wrong);
        assertTrue(send(suggest.formatted("{'choice': [3, null]}"))
                .ok()
                .at("/trial/config/depth")
                .isNull());
        assertEquals(400, send("{'action': 'tell', 'trial': 0}").status());
        assertTrue(send("{'action': 'tell', 'trial': 0, 'metrics': 0.1}")
                .ok()
                .at("/trial/ended")
                .asBoolean());
        assertEquals(409, send("{'action': 'prune', 'trial': 0}").status());
        send("{'action': 'ask'}").ok();
        assertFalse(send("{'action': 'ask'}").ok().has("trial"));
        send("{'action': 'report', 'trial': 1, 'metrics': {'loss': 'NaN'}}").ok();

        assertEquals(Map.of("loss", 0.1), sweep.results().best().last());
        assertEquals(TrialStatus.DIVERGED, sweep.results().all().getLast().status());
        assertEquals(409, send("{'action': 'add', 'config': {}}").status());
    }

    @Test
    void theRunOfAFileWithOneStepIsItsSweep(@TempDir Path files) throws Exception {
        Path file = Files.writeString(
                files.resolve("oven.yaml"),
                "{name: train.oven, steps: {s: {sweep: {space: {heat: 7}, minimize: loss, trials: 1}}}}");
        var run = Workflows.on(api.session()).start(WorkflowFile.load(file), Map.of());
        String path = "/api/v1/sweeps/train.oven-1";
        Until.holds(
                "the sweep begins", Duration.ofSeconds(60), () -> api.get(path).status() == 200);
        for (String request : List.of("{'action': 'ask'}", "{'action': 'tell', 'trial': 0, 'metrics': 0.5}"))
            api.post(path + "/requests", ApiJson.MAPPER.readTree(request.replace('\'', '"')))
                    .ok();
        run.result();

        assertEquals(0.5, api.get(path).ok().at("/best/value").asDouble());
        assertTrue(api.get("/api/v1/runs/train.oven-1").ok().get("hasSweep").asBoolean());
        var listed = api.get("/api/v1/sweeps?parent=train.oven-1").ok().get("items");
        assertEquals(List.of("train.oven-1"), listed.findValuesAsString("id"));
        assertEquals(
                0, api.get("/api/v1/runs?parent=train.oven-1").ok().get("items").size());
        assertEquals(404, api.get("/api/v1/training/train.oven-1").status());
    }

    @Test
    void aFolderIsFoundOnlyByItsHash(@TempDir Path files) throws IOException {
        Files.writeString(files.resolve("weights"), "seven");
        SavedFolder saved = SavedFolder.of(api.session(), files);
        TUNER.fit(api.session(), "folder", (_, trial) -> trial.complete(Map.of("loss", 1), saved));

        String path = "/api/v1/sweeps/sweep.folder-1/checkpoint?trial=0&hash=%s&part=%d";
        assertEquals(200, api.get(path.formatted(FolderParts.hash(saved), 0)).status());
        assertEquals(404, api.get(path.formatted(FolderParts.hash(saved), 1)).status());
        assertEquals(404, api.get(path.formatted("0", 0)).status());
    }
}
