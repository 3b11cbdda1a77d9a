package io.mobula.python.project;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProjectFilesTest extends ProjectFolders {
    private static Set<String> names(Path project) {
        var names = new HashSet<>(
                Python.project(project, "python3").source().files().keySet());
        names.remove(IgnoredList.FILE);
        return names;
    }

    @Test
    void leavesOutWhatGitIgnoresAndAllEnvironments() throws IOException {
        write(".git/HEAD", "");
        write(".gitignore", "*.log\n!keep.log\n/ml/top.txt\nuv.lock\n*.pkl\n");
        write("ml/.gitignore", "# data\ndata/\n/build\nout/**/*.csv\nv[0-9].txt  \n\\#*\n");
        write("ml/.mobulaignore", "!small.pkl\n.*ignore\n");
        List<String> kept = List.of(
                "a.py", "keep.log", "lib/top.txt", "lib/build/b.py", "lib/data", "out/x.txt", "small.pkl", "uv.lock");
        String leftOut = "a.log top.txt build/x data/x out/x.csv out/a/b/x.csv v1.txt #a big.pkl .venv/x .env"
                + " env/pyvenv.cfg env/x lib/__pycache__/x.pyc base/conda-meta/x cache/CACHEDIR.TAG";
        for (String name : kept) write("ml/" + name, "");
        for (String name : leftOut.split(" ", -1)) write("ml/" + name, "");
        for (String name : List.of(".git", "x.pyc", "node_modules", ".idea", ".DS_Store")) write("ml/more/" + name, "");

        assertEquals(Set.copyOf(kept), names(folder.resolve("ml")));
    }

    @Test
    void aProjectInAnIgnoredFolderHasItsFiles() throws IOException {
        write(".git/HEAD", "");
        write(".gitignore", "*\n");
        write("work/a.py", "");
        assertEquals(Set.of("a.py"), names(folder.resolve("work")));
    }

    @Test
    void theKeysAndTheDataOfAClusterDoNotTravel() throws IOException {
        Set<String> kept = Set.of("a.py", "cluster.conf", "lib/token", "lib/nodes/b.py");
        for (String name : kept) write("ml/" + name, "");
        for (String name : List.of("token", "secrets.key", "tls/ca.crt", "nodes/a", "logs/a", "hosts.json"))
            write("ml/" + name, "");
        for (String name : List.of("cluster.conf", "token", "tls/ca.key")) write("ml/inner/" + name, "");

        assertEquals(kept, names(folder.resolve("ml")));
    }

    @Test
    void aScriptIsAProjectOfOneFile() throws IOException {
        write("other.py", "");
        assertEquals(Set.of("a.py"), names(write("a.py", "")));
        assertEquals(Set.of("a.ipynb"), names(write("a.ipynb", "")));
    }

    @Test
    void theHashFollowsNamesAndContentsButNotThePlace() throws IOException {
        PythonProject first = Python.project(write("one/a.py", "x = 1").getParent());
        assertEquals(first, Python.project(write("two/a.py", "x = 1").getParent()));
        assertNotEquals(first, Python.project(write("two/a.py", "x = 2").getParent()));
        assertNotEquals(first, Python.project(write("three/b.py", "x = 1").getParent()));
    }

    @Test
    void largeFilesComeFromTheFolderAndCountByTheirContents() throws Exception {
        write("ml/a.py", "x");
        assertEquals(Optional.empty(), pack("ml").neededFolder());
        Path model = write("ml/lib/model", "");
        try (var file = new RandomAccessFile(model.toFile(), "rw")) {
            file.setLength(65 << 20);
        }
        PackedProject packed = pack("ml");
        assertFalse(packed.files().containsKey("lib/model"));
        assertEquals(Optional.of(folder.resolve("ml").toRealPath()), packed.neededFolder());

        Path copy = folder.resolve("copy");
        Archive.write(Archive.read(packed.archive().bytes()), copy);
        LargeFiles.of(copy).linkInto(copy);
        assertEquals(65 << 20, Files.size(copy.resolve("lib/model")));

        Files.setLastModifiedTime(model, FileTime.fromMillis(0));
        assertEquals(packed.inCacheKey(), pack("ml").inCacheKey());
        try (var file = new RandomAccessFile(model.toFile(), "rw")) {
            file.write(1);
        }
        assertNotEquals(packed.inCacheKey(), pack("ml").inCacheKey());
    }

    private PackedProject pack(String name) {
        return PackedProject.of(folder.resolve(name), Optional.of("python3"), Set.of());
    }

    @Test
    void onlyCodeTravelsFromTheHomeFolder() throws IOException {
        Set<String> kept = Set.of("a.py", "lib/__init__.py", "lib/rates.csv", "requirements.txt");
        for (String name : kept) write(name, "");
        for (String name : List.of("taxes.pdf", "letters/a.py", ".bash_history")) write(name, "");
        String home = System.setProperty("user.home", folder.toString());
        try {
            assertEquals(kept, names(folder));
        } finally {
            System.setProperty("user.home", home);
        }
    }

    @Test
    void refusesTooManyFilesWithTheFoldersThatHaveMost() throws IOException {
        write("ml/a.py", "");
        for (int i = 0; i < 200; i++) write("images/" + i, "");
        Path data = Files.createDirectory(folder.resolve("ml/data"));
        Files.createSymbolicLink(data.resolve("dangling"), folder.resolve("gone"));
        for (int i = 0; i < 100; i++) Files.createSymbolicLink(data.resolve("part-" + i), folder.resolve("images"));

        assertRefused(
                () -> Python.project(folder.resolve("ml")), "more than 20,000 files", "data/ (20,000 files), ./ (1");
    }

    @Test
    void refusesWhatIsNoProject() throws IOException {
        assertRefused(() -> Python.project(folder.resolve("none")), "it does not exist");
        assertRefused(() -> Python.project(write("notes.txt", "")), "neither a folder nor a file that ends with .py");
        assertThrows(IllegalArgumentException.class, () -> Python.project(folder, " "));
        assertThrows(
                IllegalArgumentException.class, () -> Python.project(folder).preload("sklearn/svm"));
        Files.createSymbolicLink(folder.resolve("self"), folder);
        assertRefused(() -> Python.project(folder), "the link self leads to a folder that contains it");
    }

    @Test
    void theFilesAreSavedOnceAndOutliveTheirProgram() throws IOException {
        byte[] weights = new byte[300_000];
        new Random(1).nextBytes(weights);
        Path file = Files.write(write("ml/weights", ""), weights);
        PythonProject project = Python.project(file.getParent());
        Files.delete(file);
        ConnectOptions options = ConnectOptions.embedded().withDirectory(folder.resolve("home"));
        SavedValue saved;
        try (Mobula first = Mobula.connect(options)) {
            saved = RunStorage.of(first).save(List.of("one step", project), "a step");
            SavedValue other = RunStorage.of(first).save(List.of("another step", project), "a step");
            assertTrue(saved.bytes().length < 2_000);
            assertEquals(1, saved.files().size());
            assertEquals(saved.files(), other.files());
        }
        try (Mobula second = Mobula.connect(options)) {
            var values = (List<?>) RunStorage.of(second).load(saved, getClass().getClassLoader());
            var loaded = (PythonProject) values.getLast();
            assertEquals(project, loaded);
            assertArrayEquals(
                    weights,
                    second.submit(() -> loaded.source().files().get("weights")).get());
        }
    }
}
