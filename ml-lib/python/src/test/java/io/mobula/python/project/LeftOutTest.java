package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.TaskFailedException;
import io.mobula.python.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The files that do not travel. */
class LeftOutTest extends ProjectFolders {
    private static final String SEARCH = """
            from pathlib import Path
            def count(): return len(list(Path("data").glob("*.csv")))
            """;

    @Test
    void theNoteNamesOnlyWhatGitAloneLeavesOut() throws IOException {
        write(".gitignore", "data/\n*.pkl\n*.log\n__pycache__\nenv/\nuv.lock");
        write(".mobulaignore", "*.log\n!small.pkl");
        for (String name : List.of(
                "data/a.csv", "lib/big.pkl", "small.pkl", "a.log", "__pycache__/a", "env/pyvenv.cfg", "uv.lock"))
            write(name, "");
        var notes = new ArrayList<String>();

        var _ = ProgramPack.filesOfNamed(folder, Set.of(), List.of(), notes::add);

        assertEquals(1, notes.size());
        assertTrue(notes.getFirst().contains("does not get data/, lib/big.pkl, which Git"), notes.getFirst());
    }

    private Object count() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            var code = Python.project(folder, "python3");
            return mobula.submit(code.function("job:count").task(Long.class)).get();
        }
    }

    @Test
    void aGlobInAnIgnoredFolderFailsUntilTheUserHasChosen() throws IOException {
        write("job.py", SEARCH);
        write(".gitignore", "data/");
        write("data/a.csv", "");
        String message = assertThrows(TaskFailedException.class, this::count).getMessage();
        assertTrue(message.contains("looks for data/, which was not sent"), message);

        write(".mobulaignore", "!/data/");
        assertEquals(1L, count());
        write(".mobulaignore", "/data/");
        assertEquals(0L, count());
    }

    private String listed(String project) {
        byte[] list = Python.project(folder.resolve(project), "python3")
                .source()
                .files()
                .get(IgnoredList.FILE);
        return list == null ? "" : new String(list, UTF_8).replace('\0', ' ');
    }

    @Test
    void aSearchByAComputedNameFailsToo() throws IOException {
        write("job.py", "import glob\nfind = glob.glob\ndef count(): return len(find('da' + 'ta/*'))");
        write(".gitignore", "data/");
        write("data/a.csv", "");
        String message = assertThrows(TaskFailedException.class, this::count).getMessage();
        assertTrue(message.contains("looks for data/, which was not sent"), message);
    }

    private List<Object> identity() {
        var project = PackedProject.of(folder, Optional.of("python3"), Set.of());
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            return List.of(project.codeVersion(), project.inCacheKey(), project.fileVersions(mobula));
        }
    }

    @Test
    void ignoredFilesDoNotCountAsCode() throws IOException {
        write("job.py", SEARCH);
        write(".gitignore", "*.csv\n*.log\nresults/");
        List<Object> before = identity();
        for (String name : List.of("a.log", "results/a.txt", "data/a.csv")) write(name, "");
        assertEquals("a.log data/a.csv results//txt", listed("."));
        assertEquals(before, identity());
    }

    @Test
    void anUploadTellsWhatHasStayedBehind() throws IOException {
        write("ml/job.py", SEARCH);
        write(".mobula/upload/ignored", "other/data/\0ml/data//csv/json\0ml/a.log");
        assertEquals("a.log data//csv/json", listed("ml"));
    }

    @Test
    void aNodeKeepsTheFilesThatTheClientHasChosen() throws IOException {
        write("ml/.gitignore", "*.csv");
        write("ml/tracked.csv", "");
        write(".mobula/upload/chosen", "");
        assertEquals(
                Set.of(".gitignore", "tracked.csv"),
                ProgramPack.filesOfNamed(folder.resolve("ml"), Set.of(), List.of(), _ -> {})
                        .keySet());
    }

    @Test
    void aSearchPassesAnIgnoredFolderThatLacksItsSuffix() throws IOException {
        write("job.py", "from pathlib import Path\nOUT = 'data'\ndef count(): return len(list(Path().rglob('*.py')))");
        write(".gitignore", "data/");
        write("data/a.csv", "");
        assertEquals(1L, count());

        var link = Files.createSymbolicLink(folder.resolve("data/link"), folder);
        assertEquals("data/", listed("."));
        Files.delete(link);
        write("data/deep/b.PY", "");
        assertEquals("data//csv/py", listed("."));
    }

    private String adoption(String name, String text, String path) throws IOException {
        var notes = new ArrayList<String>();
        var files = new TreeMap<String, Archive.File>();
        var _ = Requirements.adopt(write(name, text), files, Map.of("PATH", path), notes::add);
        return notes + " " + files.keySet();
    }

    @Test
    void outerRequirementsThatCannotBeInstalledAreNamed() throws IOException {
        assertTrue(write("bin/uv", "").toFile().setExecutable(true));
        String path = folder.resolve("bin").toString();
        String plain = "numpy\n# see ./docs\n--extra-index-url https://a.example/b\n-e git+https://a.example/c";
        assertEquals("[] [requirements.txt]", adoption("requirements.txt", plain, path));
        assertTrue(adoption("requirements.txt", plain, "").endsWith("uv is not on the PATH. Install it] []"));
        for (String line : List.of("-e .", ".", "-r base.txt", "libs/a", "a @ ./a", "--find-links wheels"))
            assertTrue(adoption("requirements.txt", "numpy\n" + line, path).contains("needs other files"), line);
        assertTrue(adoption("pyproject.toml", "a = {path = 'a'}", path).contains("needs other files"));
    }
}
