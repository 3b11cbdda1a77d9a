package io.mobula.python.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramPackTest {
    @TempDir
    Path project;

    @TempDir
    Path copy;

    private ProjectLayout unpack() throws Exception {
        PackedProject packed = new ProgramPack(
                        new ProgramPack.Places(project, project, project, List.of()), Set.of(), InstalledPackages.NONE)
                .pack(Optional.of("python3"), Map.of());
        Archive.write(Archive.read(packed.archive().bytes()), copy);
        return ProjectLayout.in(copy).orElseThrow();
    }

    @Test
    void ignoredFilesAreNotSavedAndAChangedOneCannotBeRead() throws Exception {
        Files.writeString(project.resolve(".gitignore"), "model");
        for (String name : List.of(".env", "model", "main.py")) Files.writeString(project.resolve(name), "1");
        ProjectLayout layout = unpack();
        assertFalse(Files.exists(copy.resolve(".env")));
        for (String name : List.of("model", "main.py")) Files.writeString(project.resolve(name), "22");
        layout.dataIn(Optional.of(project)).copyInto(copy);
        for (String name : List.of(".env", "main.py")) assertEquals("1", Files.readString(copy.resolve(name)));
        assertThrows(NoSuchFileException.class, () -> Files.readString(copy.resolve("model")));
    }

    @Test
    void aFolderWithVeryManyFilesIsOneEntry() throws Exception {
        Path images = Files.createDirectories(project.resolve("data/images"));
        for (int number = 0; number <= 10_000; number++) Files.createFile(images.resolve(number + ".png"));
        ProjectLayout layout = unpack();
        assertEquals(List.of("data"), layout.sharedFolders());
        assertEquals(List.of(), layout.data());
    }
}
