package io.mobula.python.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedDataTest {
    @TempDir
    private Path source;

    @TempDir
    private Path copies;

    private Path copy(String name) throws IOException {
        return Files.createDirectory(copies.resolve(name));
    }

    /** Each folder has more files than a trial gets for itself. */
    private ProjectData folders(String... names) throws IOException {
        for (String name : names) {
            Path folder = Files.createDirectory(source.resolve(name));
            for (int file = 0; file < 300; file++) Files.writeString(folder.resolve("" + file), "old");
        }
        return new ProjectData(Optional.of(source), List.of(), List.of(names));
    }

    @Test
    void aWriteThroughALinkIsNoticedByAllAndReachesNeitherTheUserNorALaterTrial() throws Exception {
        ProjectData data = folders("images", "labels");
        SharedData writer = SharedData.lend(data, copy("writer")).orElseThrow();
        SharedData reader = SharedData.lend(data, copy("reader")).orElseThrow();
        Path shared = copies.resolve("writer/images").toRealPath();
        assertEquals(shared, copies.resolve("reader/images").toRealPath());
        assertEquals(Set.of(), reader.changes());

        Files.writeString(copies.resolve("writer/images/1"), "written");
        Files.delete(copies.resolve("writer/images/2"));
        assertEquals(Set.of("images/1", "images/2"), reader.changes());
        assertEquals(reader.changes(), writer.changes());
        assertEquals("old", Files.readString(source.resolve("images/1")));
        writer.release();
        reader.release();
        assertFalse(Files.exists(shared));

        SharedData later = SharedData.lend(data, copy("later")).orElseThrow();
        assertFalse(Files.isSymbolicLink(copies.resolve("later/images")));
        assertEquals("old", Files.readString(copies.resolve("later/images/1")));
        Files.createFile(copies.resolve("later/labels/new"));
        assertEquals(Set.of("labels/new"), later.changes());
        later.release();
        assertEquals(Optional.empty(), SharedData.lend(data, copy("last")));
    }

    @Test
    void anEditOfTheUserReplacesTheCopyForLaterTrials() throws Exception {
        ProjectData data = folders("images");
        SharedData.lend(data, copy("first")).orElseThrow().release();
        Path first = copies.resolve("first/images").toRealPath();
        Files.writeString(source.resolve("images/1"), "edited");

        SharedData.lend(data, copy("second")).orElseThrow().release();
        assertEquals("edited", Files.readString(copies.resolve("second/images/1")));
        assertNotEquals(first, copies.resolve("second/images").toRealPath());
        assertFalse(Files.exists(first));
    }

    @Test
    void aFileThatIsTooLargeForACopyIsNotLinked() throws Exception {
        Path huge = source.resolve("huge");
        try (var sparse = new RandomAccessFile(huge.toFile(), "rw")) {
            sparse.setLength(9L << 30);
        }
        var file = ProjectLayout.DataFile.of("huge", Files.readAttributes(huge, BasicFileAttributes.class));
        new ProjectData(Optional.of(source), List.of(file), List.of()).copyInto(copy("replica"));
        assertTrue(Files.readSymbolicLink(copies.resolve("replica/huge")).endsWith("too-large"));
    }
}
