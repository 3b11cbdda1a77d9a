package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Artifacts in runs. The module {@code s3} has the contract of the stores. */
class ArtifactsTest {
    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private ArtifactStore store() {
        return ArtifactStore.folder(folder.resolve("artifacts"));
    }

    private <O> Run<O> start(String name, Workflow.Durable<Void, O> code) {
        return Workflows.on(mobula).start(Workflow.durable(name, code), null);
    }

    private static List<String> describe(List<ArtifactStatus> artifacts) {
        return artifacts.stream()
                .map(of -> of.name() + " " + of.run() + " " + of.step() + (of.cached() ? " cached" : ""))
                .toList();
    }

    @Test
    void equalContentsKeepTheCachedResultsOfLaterSteps() {
        ArtifactStore store = store();
        Workflow.Durable<Void, Artifact<String>> code = (w, _) -> {
            var data = w.task("fetch", () -> store.saveJson("data", "same"));
            return w.task("train").cache(DAY).run(() -> store.saveJson("model", data.load() + "!"));
        };
        Artifact<String> first = start("job", code).result();
        Run<Artifact<String>> second = start("job", code);
        assertEquals(first, second.result());
        assertEquals(
                List.of("model job-2 train cached", "data job-2 fetch"),
                describe(second.lineage(second.artifacts().getLast())));
    }

    @Test
    void lineageCrossesRunsAndTheStoreRemembersADeletedRun() throws IOException {
        ArtifactStore store = store();
        Artifact<String> raw = store.saveJson("raw", "a");
        Run<Artifact<String>> first =
                start("first", (w, _) -> w.task("clean", () -> store.saveJson("data", raw.load() + "b")));
        Artifact<String> data = first.result();
        Run<?> second = start("second", (w, _) -> w.task("train", () -> store.saveJson("model", data.load() + "c")));
        second.result();
        ArtifactStatus model = second.artifacts().getFirst();
        assertEquals(List.of("model second-1 train", "data first-1 clean", "raw  "), describe(second.lineage(model)));

        first.delete();
        assertEquals(List.of("model second-1 train", "data first-1 clean"), describe(second.lineage(model)));
        var input = new Artifact.Input("raw", raw.sha256(), 3, raw.location(), "", "");
        assertEquals(
                new Artifact.Producer("first-1", "clean", List.of(input)),
                data.producer().orElseThrow());
    }

    @Test
    void onlyTheAttemptThatCountsHasArtifacts() {
        ArtifactStore store = store();
        Trace trace = Trace.in(folder);
        Run<?> run = start(
                "job",
                (w, _) -> w.task("save")
                        .retry(Retry.times(1).backoff(Duration.ofMillis(1), 1))
                        .run(() -> {
                            store.saveJson("try " + trace.note("try"), "text");
                            return trace.failTimes(1, "save");
                        }));
        run.result();
        assertEquals(List.of("try 2 job-1 save"), describe(run.artifacts()));
        run.retryFrom("save");
        run.result();
        assertEquals(List.of("try 3 job-1 save"), describe(run.artifacts()));
    }

    @Test
    void anArtifactOfAFinishedRoundIsRepairedWithItsLoop() {
        ArtifactStore store = store();
        Trace trace = Trace.in(folder);
        Workflow<Void, Integer> workflow = Workflow.durable("job", (w, _) -> {
            List<Artifact<Integer>> saved = w.loop(
                    "two rounds",
                    List.of(),
                    list -> !list.isEmpty(),
                    _ -> List.of(w.task("save", () -> store.saveJson("number", 1))));
            return w.task("read").retry(Retry.none()).run(() -> {
                if (trace.note("read") == 1)
                    Files.writeString(Path.of(saved.getFirst().location()), "2");
                return saved.getFirst().load();
            });
        });
        Run<Integer> run = Workflows.on(mobula).start(workflow, null);
        String message = assertThrows(WorkflowException.class, run::result).getMessage();
        assertTrue(message.contains("`mobula runs retry job-1 --from 'two rounds'` [ARTIFACT_DAMAGED]"), message);
        run.retryFrom("two rounds");
        assertEquals(1, run.result());

        run.export(folder.resolve("job.run"));
        assertEquals(
                Comparison.Verdict.SAME,
                Workflows.on(mobula)
                        .compare(workflow, folder.resolve("job.run"))
                        .verdict());
    }

    @Test
    void commandsPassFilesAsArtifacts() throws IOException {
        ArtifactStore store = store();
        Run<Command.Result> run = start("job", (w, _) -> {
            Command write = Command.of("sh", "-c", "mkdir out; printf 'b\\na\\n' >out/rows")
                    .output("out/rows", store);
            Artifact<byte[]> rows = w.task("write", write).artifacts().get("out/rows");
            return w.task(
                    "sort",
                    Command.of("sort", "-o", "sorted", "in/rows")
                            .file("in/rows", rows)
                            .output("sorted", store));
        });
        assertEquals(
                "a\nb\n",
                Files.readString(Path.of(run.result().artifacts().get("sorted").location())));
        assertEquals(
                List.of("sorted job-1 sort", "rows job-1 write"),
                describe(run.lineage(run.artifacts().getLast())));
    }

    @Test
    void aFolderDropsOnlyTheOldPartialFiles() throws IOException {
        Path partial = Files.createDirectories(folder.resolve("artifacts/partial"));
        Files.setLastModifiedTime(Files.createFile(partial.resolve("old.partial")), FileTime.fromMillis(1));
        Path young = Files.createFile(partial.resolve("young.partial"));
        store().saveJson("number", 1);
        try (var left = Files.list(partial)) {
            assertEquals(List.of(young), left.toList());
        }
    }

    @Test
    void genericValuesAndWrongNamesAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> store().saveJson("list", List.of(1)));
        assertThrows(IllegalArgumentException.class, () -> store().saveJson("bell \u0007", 1));
    }

    @Test
    void theProducerOfTheLastReleaseIsReadAlsoWithAFieldOfALaterOne() throws IOException {
        Artifact<String> data = store().saveJson("data", "a");
        String stored = "{\"run\":\"fetch-1\",\"step\":\"inner/pack\",\"inputs\":[]}";
        for (String json : List.of(stored, stored.replace("{", "{\"later\":[1],"))) {
            Files.writeString(Path.of(data.location() + ".producer.json"), json);
            assertEquals(
                    new Artifact.Producer("fetch-1", "inner/pack", List.of()),
                    data.producer().orElseThrow());
        }
    }
}
