package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VersionedFolderTest {
    private static final Workflow<ArtifactStore, FolderSnapshot> EXPORT = Workflow.define(
            "export",
            ArtifactStore.class,
            (w, files) -> w.task("export")
                    .produces("exported")
                    .run(() -> FolderSnapshot.empty(files.get()).with(put("a"))));

    private Mobula mobula;
    private Assets assets;
    private ArtifactStore store;

    @BeforeAll
    void connect(@TempDir Path folder) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
        assets = Assets.on(mobula);
        store = ArtifactStore.folder(folder.resolve("store"));
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    @Test
    void aCommitIsAVersionAndAFailedOneChangesNothing() throws IOException {
        VersionedFolder main = folder("commits");
        FolderSnapshot first = main.commit("first", put("a"));
        assertThrows(
                IOException.class,
                () -> main.commit("failed", change -> {
                    change.remove("a");
                    throw new IOException("no space");
                }));
        assertEquals(first, main.commit("no effect", put("a")));
        FolderSnapshot second = main.commit("second", change -> put("b").edit(change.remove("a")));

        assertEquals(List.of("second", "first"), messages(main));
        assertEquals(
                second, FolderSnapshot.of(assets.versions("commits").getFirst()).orElseThrow());
        assertEquals("a", new String(first.bytes("a"), UTF_8));
        assertEquals(List.of("REMOVED a", "ADDED b"), describe(first.diff(second)));
    }

    @Test
    void aBranchLeavesTheAssetAsItIs() throws IOException {
        VersionedFolder main = folder("branches");
        main.commit("first", put("a"));
        VersionedFolder trial = main.createBranch("trial");
        trial.commit("try", put("b"));

        assertEquals(List.of("first"), messages(main));
        assertEquals(List.of("try", "first"), messages(trial));
        assertEquals(List.of("ADDED b"), describe(main.diff(trial)));
        assertEquals(List.of("main", "trial"), main.branches());
        assertThrows(IllegalArgumentException.class, () -> main.createBranch("trial"));
        assertThrows(IllegalArgumentException.class, () -> main.deleteBranch("main"));
        assertTrue(main.deleteBranch("trial"));
        assertThrows(IllegalArgumentException.class, () -> trial.commit("late", put("c")));
    }

    @Test
    void writersAtTheSameTimeLoseNoFile() throws Exception {
        VersionedFolder main = folder("writers");
        main.commit("empty", _ -> {});
        for (VersionedFolder branch : List.of(main, main.createBranch("other"))) {
            var writers = new ArrayList<Callable<FolderSnapshot>>();
            for (String path : List.of("a", "b", "c", "d", "e")) writers.add(() -> branch.commit(path, put(path)));
            try (var threads = Executors.newFixedThreadPool(writers.size())) {
                for (var commit : threads.invokeAll(writers)) commit.get();
            }
            assertEquals(5, branch.snapshot().fileCount());
            assertEquals(6, branch.history().size());
        }
    }

    @Test
    void theResultOfAStepIsTheNewestCommit() throws IOException {
        FolderSnapshot result = Workflows.on(mobula).start(EXPORT, store).result();
        assertEquals(result, folder("exported").snapshot());
        assertEquals(2, folder("exported").commit("more", put("b")).fileCount());
    }

    @Test
    void otherDataAndOtherStoresAreRefused(@TempDir Path other) throws IOException {
        assets.record(Asset.named("table"));
        assertThrows(IllegalStateException.class, () -> folder("table").commit("first", put("a")));
        folder("here").commit("first", put("a"));
        VersionedFolder elsewhere = assets.folder(Asset.named("here"), ArtifactStore.folder(other));
        assertThrows(IllegalStateException.class, elsewhere::snapshot);
        var deep = FolderSnapshot.empty(ArtifactStore.folder(other.resolve("deep/".repeat(100))));
        assertThrows(
                IllegalArgumentException.class,
                () -> assets.record(Asset.named("deep"), output -> output.folder(deep)));
    }

    private VersionedFolder folder(String name) {
        return assets.folder(Asset.named(name), store);
    }

    private static FolderChange.Editor put(String path) {
        return change -> change.put(path, path.getBytes(UTF_8));
    }

    private static List<String> messages(VersionedFolder branch) {
        return branch.history().stream()
                .map(commit -> commit.metadata().getOrDefault(VersionedFolder.MESSAGE, ""))
                .toList();
    }

    private static List<String> describe(List<FolderDifference> differences) {
        return differences.stream().map(file -> file.kind() + " " + file.path()).toList();
    }
}
