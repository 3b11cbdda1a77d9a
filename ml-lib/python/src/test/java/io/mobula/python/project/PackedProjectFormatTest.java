package io.mobula.python.project;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.earlier.EarlierBytes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The hash of a workflow's definition covers the bytes of its project, so they are those of the earlier releases. */
class PackedProjectFormatTest {
    @Test
    void aProjectWithALockKeepsItsBytes() {
        var environment = new Environment("3.12", Optional.of("l"));
        assertKeeps(
                "01016304332e313201016c0201610162020102",
                new PackedProject("c", environment, List.of("a", "b"), new Archive("c", new byte[] {1, 2})));
    }

    @Test
    void aProjectWithoutALockKeepsItsBytes() {
        var environment = new Environment("python3", Optional.empty());
        assertKeeps(
                "01016307707974686f6e33000000",
                new PackedProject("c", environment, List.of(), new Archive("c", new byte[0])));
    }

    @Test
    void anArchiveOfTheLastReleaseKeepsItsFilesAndItsHash() throws IOException {
        var files = Archive.read(
                EarlierBytes.of("789c63606060626049d42ba8640002e60a5b4306f6a4cc3cfda2d23c46a000e37f00524d062d"));
        assertEquals(List.of("a.py", "bin/run"), List.copyOf(files.keySet()));
        assertEquals(
                List.of(false, true),
                files.values().stream().map(Archive.File::isExecutable).toList());
        assertArrayEquals(
                new byte[] {'x', '=', '1'}, files.firstEntry().getValue().bytes());
        assertArrayEquals(new byte[] {-1}, files.lastEntry().getValue().bytes());
        assertEquals(
                "ffabc3a67e4ee6d92a7d10b37bde23bc0b97823008659c71c904c0fbe9f0a2c3",
                Archive.of(files).sha256());
    }

    private static void assertKeeps(String hex, PackedProject project) {
        assertArrayEquals(EarlierBytes.of(hex), project.toBytes());
        PackedProject read = PackedProject.fromBytes(EarlierBytes.of(hex));
        assertEquals(
                List.of(project.code(), project.environment(), project.preload()),
                List.of(read.code(), read.environment(), read.preload()));
        assertArrayEquals(project.archive().bytes(), read.archive().bytes());
    }
}
