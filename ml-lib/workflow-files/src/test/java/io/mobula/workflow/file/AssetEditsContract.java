package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.Assets;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.file.GeneratedPipeline.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Timeout;

/** Edits one thing at a time in generated pipelines. */
@Timeout(600)
abstract class AssetEditsContract extends FileTests {
    void checkEdits(Mobula mobula, long seed) throws Exception {
        var random = new Random(seed * 7_919);
        var pipeline = new GeneratedPipeline(random, folder);
        var edits = new ArrayList<>(pipeline.values.keySet());
        edits.addAll(List.of("delete", "overwrite"));
        Collections.shuffle(edits, random);
        edits.addFirst("nothing");
        Assets assets = Assets.on(mobula);
        for (String edit : edits) {
            edit(pipeline, edit, random);
            String story = "seed " + seed + ", edit of " + edit + "\n" + pipeline.yaml();
            List<String> wrong = wrongAssets(pipeline);
            Printed applied = command(() -> mobula, "apply", write("w.yaml", pipeline.yaml()));
            assertEquals(0, applied.exitCode(), applied.err() + story);
            if (!List.of("nothing", "delete", "overwrite", "source").contains(edit))
                assertEquals(wrong, announced(applied), story);
            write("ran", "");

            RefreshStatus status = assets.refresh("generated");

            assertEquals(RefreshStatus.State.SUCCEEDED, status.state(), status + story);
            assertEquals(List.of(), wrongAssets(pipeline), story);
            assertEquals(
                    wrong,
                    Files.readAllLines(folder.resolve("ran")).stream().sorted().toList(),
                    story);
            for (AssetStatus asset : assets.list()) assertEquals(List.of(), asset.reasons(), story);
        }
    }

    private void edit(GeneratedPipeline pipeline, String edit, Random random) throws IOException {
        List<Step> located = pipeline.steps.stream()
                .filter(step -> step.kind() == GeneratedPipeline.Kind.LOCATED)
                .toList();
        Step step = located.get(random.nextInt(located.size()));
        if (edit.equals("delete")) Files.delete(pipeline.file(step));
        if (edit.equals("overwrite")) Files.writeString(pipeline.file(step), "by hand");
        pipeline.values.computeIfPresent(edit, (_, value) -> value + 1);
        write("source.txt", pipeline.value("source"));
    }

    private static List<String> wrongAssets(GeneratedPipeline pipeline) throws IOException {
        var wrong = new ArrayList<String>();
        for (Step step : pipeline.withAssets())
            if (!Files.exists(pipeline.file(step))
                    || !Files.readString(pipeline.file(step)).equals(pipeline.data(step))) wrong.add(step.name());
        return wrong;
    }

    private static List<String> announced(Printed applied) {
        return applied.out()
                .lines()
                .filter(line -> line.contains("becomes stale"))
                .map(line -> line.strip().split(" ", -1)[2])
                .toList();
    }
}
