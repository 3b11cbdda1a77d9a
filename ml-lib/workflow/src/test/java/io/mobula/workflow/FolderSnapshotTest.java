package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.asset.VersionReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderSnapshotTest {
    @TempDir
    private Path temp;

    private ArtifactStore store;
    private FolderSnapshot empty;

    @BeforeEach
    void open() {
        store = ArtifactStore.folder(temp.resolve("store"));
        empty = FolderSnapshot.empty(store);
    }

    private Path write(String path, String text) throws IOException {
        Path file = temp.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private long storedFiles() throws IOException {
        try (var all = Files.walk(temp.resolve("store"))) {
            return all.filter(Files::isRegularFile).count();
        }
    }

    @Test
    void aFolderComesBackAsItWasAndEqualFilesAreStoredOnce() throws IOException {
        List<String> paths = List.of(" -x '$(y)' *.txt", ".hidden", "a.b", "a/b/c.txt");
        for (String path : paths) write("in/" + path, "same");
        FolderSnapshot saved = FolderSnapshot.save(store, temp.resolve("in"));

        assertEquals(paths, saved.files().stream().map(FolderFile::path).toList());
        assertEquals(16, saved.sizeBytes());
        assertEquals(3, storedFiles(), "one file, one page and the index");
        assertEquals(saved, FolderSnapshot.open(ArtifactStore.at(store.toAddress()), saved.id()));
        assertEquals(saved, FolderSnapshot.save(store, saved.copyTo(temp.resolve("out"))));
        assertThrows(IOException.class, () -> saved.copyTo(temp.resolve("out")));
        assertThrows(NoSuchFileException.class, () -> saved.bytes("a"));
    }

    /** A store of a user, which {@link ArtifactStore#at} does not know. */
    private static final class OwnStore extends ArtifactStore {
        private final ArtifactStore files;
        private final String prefix;

        OwnStore(ArtifactStore files, String prefix) {
            this.files = files;
            this.prefix = prefix;
        }

        @Override
        protected void put(String key, Path file) throws IOException {
            files.put(key, file);
        }

        @Override
        protected Optional<InputStream> get(String key) throws IOException {
            return files.get(key);
        }

        @Override
        protected OptionalLong size(String key) throws IOException {
            return files.size(key);
        }

        @Override
        protected String location(String key) {
            return prefix + key;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "database:", "vault://files/"})
    void anAssetRefusesAStoreThatReadersCannotOpen(String prefix) throws IOException {
        write("in/a", "a");
        FolderSnapshot saved = FolderSnapshot.save(new OwnStore(store, prefix), temp.resolve("in"));

        var refusal = assertThrows(IllegalArgumentException.class, () -> saved.addTo(VersionReport.EMPTY));
        assertTrue(String.valueOf(refusal.getMessage()).contains("in a folder or in S3"));
    }

    @Test
    void randomChangesGiveTheSnapshotOfTheirResultAndItsDifferences() throws IOException {
        var random = new Random(34);
        List<FolderFile> contents =
                List.of(FolderFile.save(store, "x", write("x", "x")), FolderFile.save(store, "y", write("y", "yy")));
        var model = new TreeMap<String, FolderFile>();
        FolderSnapshot snapshot = empty;
        for (int round = 0; round < 25; round++) {
            var before = new TreeMap<>(model);
            int edits = round % 8 == 0 ? 1_500 : random.nextInt(200);
            FolderSnapshot next = snapshot.with(change -> {
                for (int i = 0; i < edits; i++) {
                    String folder = "d" + random.nextInt(12);
                    String path = folder + (random.nextInt(9) == 0 ? "." : "/") + random.nextInt(300);
                    if (edits < 200 && random.nextInt(3) == 0) {
                        String gone = random.nextInt(40) == 0 ? folder : path;
                        change.remove(gone);
                        model.keySet().removeIf(one -> one.equals(gone) || one.startsWith(gone + "/"));
                    } else {
                        FolderFile like = contents.get(random.nextInt(2));
                        model.put(path, new FolderFile(path, like.sha256(), like.sizeBytes()));
                        change.add(Objects.requireNonNull(model.get(path)));
                    }
                }
            });
            assertEquals(List.copyOf(model.values()), next.files());
            assertEquals(empty.with(change -> model.values().forEach(change::add)), next);
            var paths = new TreeSet<>(before.keySet());
            paths.addAll(model.keySet());
            var expected = new ArrayList<FolderDifference>();
            for (String path : paths)
                if (!Objects.equals(before.get(path), model.get(path)))
                    expected.add(new FolderDifference(
                            path, Optional.ofNullable(before.get(path)), Optional.ofNullable(model.get(path))));
            assertEquals(expected, snapshot.diff(next));
            snapshot = next;
        }
        long stored = storedFiles();
        var _ = snapshot.with(change -> change.put("d5/new", new byte[3]));
        assertEquals(stored + 3, storedFiles(), "one file, one page and the index");
        assertEquals(empty, snapshot.with(FolderChange::clear));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/etc/x", "../x", "a/../b", "a//b", "./a", "a/", "a\\b", "a\nb", "a\tb", "\ud800"})
    void aWrongPathIsRefused(String path) {
        assertThrows(IllegalArgumentException.class, () -> empty.with(change -> change.put(path, new byte[0])));
    }

    @Test
    void aPathIsNeverBothAFileAndAFolder() throws IOException {
        FolderSnapshot base = empty.with(change -> change.put("a/b", new byte[1]));
        for (String path : List.of("a", "a/b/c"))
            assertThrows(IllegalArgumentException.class, () -> base.with(change -> change.put(path, new byte[1])));
        assertEquals(
                1, base.with(change -> change.remove("a").put("a", new byte[1])).fileCount());
    }

    @Test
    void linksAndAStoreWithinTheFolderAreRefused() throws IOException {
        Path link = Files.createSymbolicLink(write("in/a", "a").resolveSibling("link"), write("outside", "b"));
        String message = assertThrows(IOException.class, () -> FolderSnapshot.save(store, temp.resolve("in")))
                .toString();
        assertTrue(message.contains("symbolic link"), message);
        assertEquals("b", new String(empty.with(change -> change.put("b", link)).bytes("b"), UTF_8));

        Files.delete(link);
        message = assertThrows(IOException.class, () -> FolderSnapshot.save(store, temp))
                .toString();
        assertTrue(message.contains("its own store"), message);
    }

    @Test
    void aChangedOrMissingFileIsNoticed() throws IOException {
        FolderSnapshot saved = empty.with(change -> change.put("a", "good".getBytes(UTF_8)));
        Path contents = Path.of(saved.location(saved.files().getFirst()));
        Files.writeString(contents, "evil");
        assertEquals(
                WorkflowException.Code.ARTIFACT_DAMAGED,
                assertThrows(WorkflowException.class, () -> saved.copyTo(temp.resolve("out")))
                        .code());
        assertTrue(Files.notExists(temp.resolve("out/a")));
        Files.delete(contents);
        assertEquals(
                WorkflowException.Code.ARTIFACT_MISSING,
                assertThrows(WorkflowException.class, () -> saved.bytes("a")).code());
    }
}
