package io.mobula.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Cache;
import io.mobula.workflow.Prune;
import io.mobula.workflow.Run;
import io.mobula.workflow.VersionedFolder;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The behaviour that all stores have. */
abstract class ArtifactStoreContract {
    record Model(List<Double> weights, Map<String, Integer> settings) {}

    private static final Model MODEL = new Model(List.of(0.5, Double.NaN), Map.of("b", 2, "a", 1));

    @TempDir
    Path folder;

    /** A store that is empty when the test begins. */
    abstract ArtifactStore store();

    /** The locations of all that the store holds. */
    abstract List<String> locations() throws IOException;

    abstract void overwrite(String location, String text) throws IOException;

    abstract void delete(String location) throws IOException;

    private static void assertFails(WorkflowException.Code code, Executable read) {
        assertEquals(code, assertThrows(WorkflowException.class, read).code());
    }

    @Test
    void equalContentsAreStoredOnceUnderTheirHash() throws IOException {
        Artifact<byte[]> written = store().write("one", out -> out.write("abc".getBytes(UTF_8)));
        store().saveFile("two", Files.writeString(folder.resolve("file"), "abc"));
        assertEquals(List.of(written.location()), locations());
        assertTrue(written.location().endsWith("/ba/ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"));
        assertEquals("abc", new String(written.load(), UTF_8));
        assertEquals(Optional.empty(), written.producer());
        assertArrayEquals(new byte[0], store().write("empty", _ -> {}).load());
    }

    @Test
    void aValueIsJsonWithSortedMaps() throws IOException {
        Artifact<Model> model = store().saveJson("model", MODEL);
        assertEquals(MODEL, model.load());
        assertEquals(
                "{\"weights\":[0.5,\"NaN\"],\"settings\":{\"a\":1,\"b\":2}}",
                new String(model.read(InputStream::readAllBytes), UTF_8));
    }

    @Test
    void aFileOfSeveralPartsComesBackUnchanged() throws IOException {
        var bytes = new byte[(32 << 20) + 1];
        new SplittableRandom(1).nextBytes(bytes);
        Path file = Files.write(folder.resolve("large"), bytes);
        assertEquals(-1, Files.mismatch(file, store().saveFile("large", file).copyTo(folder.resolve("copy"))));
    }

    @Test
    void aWriterThatFailsLeavesNothing() throws IOException {
        assertThrows(
                IOException.class,
                () -> store().write("half", out -> {
                    out.write(new byte[100_000]);
                    throw new IOException("broken");
                }));
        assertEquals(List.of(), locations());
    }

    @Test
    void everyReadNoticesDamageAndSavingAgainRepairsIt() throws IOException {
        Artifact<Integer> number = store().saveJson("number", 123);
        for (String damage : List.of("124", "12", "1234", "{{{", "")) {
            overwrite(number.location(), damage);
            assertFails(WorkflowException.Code.ARTIFACT_DAMAGED, number::load);
            assertFails(WorkflowException.Code.ARTIFACT_DAMAGED, () -> number.read(_ -> "reads nothing"));
            assertFails(WorkflowException.Code.ARTIFACT_DAMAGED, () -> number.copyTo(folder.resolve("copy")));
            assertFalse(Files.exists(folder.resolve("copy")));
        }
        store().saveJson("number", 123);
        assertEquals(123, number.load());
    }

    @Test
    void aCachedStepRunsAgainOnlyWhenItsArtifactIsGone() throws IOException {
        Workflow<ArtifactStore, Artifact<Model>> job = Workflow.<ArtifactStore, Artifact<Model>>durable(
                "job",
                (w, store) -> w.task("train")
                        .cache(Cache.forTime(Duration.ofDays(1)))
                        .run(() -> store.saveJson("model", MODEL)));
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")))) {
            Workflows workflows = Workflows.on(mobula);
            Artifact<Model> model = workflows.start(job, store()).result();
            Run<?> second = workflows.start(job, store());
            second.result();
            assertTrue(second.artifacts().getFirst().cached());

            delete(model.location());
            String message = assertThrows(WorkflowException.class, model::load).getMessage();
            assertTrue(message.endsWith("`mobula runs retry job-1 --from train` [ARTIFACT_MISSING]"), message);
            assertEquals(MODEL, workflows.start(job, store()).result().load());
            assertEquals("job-3", model.producer().orElseThrow().run());
        }
    }

    @Test
    void aPruneDeletesTheFilesOfADeletedBranch() throws IOException {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("pruning")))) {
            Assets assets = Assets.on(mobula);
            VersionedFolder main = assets.folder(Asset.named("notes"), store());
            main.commit("", change -> change.put("a", new byte[] {1}));
            List<String> needed = withoutMarks();
            main.createBranch("trial").commit("", change -> change.put("b", new byte[] {2}));
            main.deleteBranch("trial");
            assertEquals(0, assets.prune(Prune.of(store())).files());
            assertEquals(2, assets.prune(Prune.of(store()).grace(Duration.ZERO)).files());
            assertEquals(Set.copyOf(needed), Set.copyOf(withoutMarks()));
        }
    }

    /** A later write may replace the mark of an earlier one. */
    private List<String> withoutMarks() throws IOException {
        return locations().stream()
                .filter(location -> !location.contains("/folders/writes/"))
                .toList();
    }
}
