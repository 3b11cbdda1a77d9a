package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.Assets;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.file.GeneratedPipeline.Kind;
import io.mobula.workflow.file.GeneratedPipeline.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/**
 * Edits one thing at a time in generated pipelines. After each edit, all data must equal that of a run from nothing, and
 * no cached step and no asset's step may have run in vain. Odd seeds refresh assets, and even seeds start new runs.
 */
@Timeout(600)
abstract class EditsContract extends FileTests {
    private static final int EDITS_OF_EACH_SORT = 3;

    private GeneratedPipeline pipeline;
    private PipelineFiles files;
    private int linesOfLog;
    private String story;

    void checkEdits(Mobula mobula, long seed) throws Exception {
        var random = new Random(seed * 7_919);
        boolean hasAssets = seed % 2 == 1;
        pipeline = new GeneratedPipeline(random, folder.resolve("data"), hasAssets);
        files = new PipelineFiles(pipeline, folder.resolve("project"), makeEnvironment());
        var harmful = new ArrayList<>(pipeline.harmful());
        harmful.add("delete");
        if (hasAssets) harmful.add("overwrite");
        List<String> edits = draw(harmful, random);
        edits.addAll(draw(GeneratedPipeline.HARMLESS, random));
        Collections.shuffle(edits, random);
        edits.addFirst("nothing");
        var before = new HashMap<Step, String>();
        for (String edit : edits) {
            edit(edit, random).forEach(before::remove);
            story = "seed %d, edit of %s in %s%n%s".formatted(seed, edit, edits, Files.readString(files.workflow()));
            List<Step> changed = pipeline.steps.stream()
                    .filter(step -> !pipeline.data(step).equals(before.get(step)))
                    .toList();
            if (hasAssets) refresh(mobula, edit, changed);
            else run(mobula, edit, changed);
            pipeline.steps.forEach(step -> before.put(step, pipeline.data(step)));
        }
    }

    private Path makeEnvironment() throws Exception {
        Path environment = folder.resolve("environment");
        var command = new ProcessBuilder("python3", "-m", "venv", "--without-pip", environment.toString());
        assertEquals(0, command.inheritIO().start().waitFor());
        return environment;
    }

    private static List<String> draw(List<String> all, Random random) {
        var shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return new ArrayList<>(shuffled.subList(0, EDITS_OF_EACH_SORT));
    }

    /** Returns the step whose file it has damaged, if any. */
    private List<Step> edit(String edit, Random random) throws IOException {
        pipeline.values.computeIfPresent(edit, (_, value) -> value + 1);
        files.write();
        Kind watched = pipeline.steps.getLast().hasAsset() ? Kind.LOCATED : Kind.STAGE;
        List<Step> writers =
                pipeline.steps.stream().filter(step -> step.kind() == watched).toList();
        if (writers.isEmpty() || !List.of("delete", "overwrite").contains(edit)) return List.of();
        Step step = writers.get(random.nextInt(writers.size()));
        if (edit.equals("delete")) Files.delete(pipeline.file(step));
        else Files.writeString(pipeline.file(step), "by hand");
        return List.of(step);
    }

    private void refresh(Mobula mobula, String edit, List<Step> changed) throws Exception {
        Printed applied = command(() -> mobula, "apply", files.workflow());
        assertEquals(0, applied.exitCode(), applied.err() + story);
        List<String> stale = names(changed.stream().filter(Step::hasAsset).toList());
        if (isInTheWorkflow(edit)) assertEquals(stale, announced(applied), applied.out() + story);
        Assets assets = Assets.on(mobula);
        String reasons = assets.list().stream()
                .map(asset -> asset.name() + asset.reasons() + "\n")
                .collect(Collectors.joining());
        RefreshStatus status = assets.refresh("generated");
        assertEquals(RefreshStatus.State.SUCCEEDED, status.state(), status + story);
        List<Step> ran = ran();
        for (Step step : pipeline.steps)
            if (step.hasAsset()) assertEquals(pipeline.data(step), Files.readString(pipeline.file(step)), story);
        assertEquals(stale, names(ran.stream().filter(Step::hasAsset).toList()), reasons + story);
        if (stale.isEmpty()) assertEquals(List.of(), names(ran), story);
        for (AssetStatus asset : assets.list()) assertEquals(List.of(), asset.reasons(), story);
    }

    /** A plan reads no files outside the project. */
    private boolean isInTheWorkflow(String edit) {
        return GeneratedPipeline.HARMLESS.contains(edit)
                || edit.startsWith("env")
                || List.of("var", "default", "schedule", "module", "plugin", "project file")
                        .contains(edit);
    }

    private void run(Mobula mobula, String edit, List<Step> changed) throws IOException {
        long handlers = handlers();
        String input = "{\"scheduled\": " + pipeline.value("schedule") + "}";
        Printed printed = command(() -> mobula, "run", files.workflow(), input);
        story = printed.err() + story;
        assertEquals(0, printed.exitCode(), story);
        Map<?, ?> results = JsonMapper.shared().readValue(printed.out(), Map.class);
        for (Step step : pipeline.steps)
            assertEquals(
                    pipeline.data(step),
                    step.kind() == Kind.PLAIN ? results.get(step.name()) : Files.readString(pipeline.file(step)),
                    edit + ": " + story);
        assertEquals(
                names(changed.stream().filter(Step::isCached).toList()),
                names(ran().stream().filter(Step::isCached).toList()),
                story);
        assertEquals(handlers + 1, handlers(), story);
    }

    private long handlers() throws IOException {
        return Files.exists(files.log()) ? Collections.frequency(Files.readAllLines(files.log()), "handler") : 0;
    }

    /** The steps that have run since the last call, each as often as it has. */
    private List<Step> ran() throws IOException {
        List<String> lines = Files.readAllLines(files.log());
        List<String> added = lines.subList(linesOfLog, lines.size());
        linesOfLog = lines.size();
        return pipeline.steps.stream()
                .flatMap(step -> added.stream().filter(step.name()::equals).map(_ -> step))
                .toList();
    }

    private static List<String> names(List<Step> steps) {
        return steps.stream().map(Step::name).toList();
    }

    private static List<String> announced(Printed applied) {
        return applied.out()
                .lines()
                .filter(line -> line.contains("becomes stale"))
                .map(line -> line.strip().split(" ", -1)[2])
                .toList();
    }
}
