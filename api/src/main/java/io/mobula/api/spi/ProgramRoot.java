package io.mobula.api.spi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the top of a program's files. */
public final class ProgramRoot {
    /** Marks the top, and holds the user's consent. */
    public static final String FILE = ".mobulaproject";

    private static final List<String> MARKS =
            List.of(".git", "pyproject.toml", "setup.py", "pom.xml", "build.gradle", "build.gradle.kts");

    private ProgramRoot() {}

    public static Path of(FileOffer offer) throws IOException {
        return of(offer.folder(), offer.codeFolder(), offer.workingFolder());
    }

    /** The search begins at the working folder if the code lies within it, and otherwise at the code. */
    public static Path of(Optional<Path> named, Path codeFolder, Path workingFolder) throws IOException {
        if (named.isPresent()) return named.get().toRealPath();
        Path code = codeFolder.toRealPath();
        Path working = workingFolder.toRealPath();
        Path start = code.startsWith(working) && !isShared(working) ? working : code;
        return nearest(start, List.of(FILE)).or(() -> nearest(start, MARKS)).orElse(start);
    }

    private static Optional<Path> nearest(Path start, List<String> marks) {
        return Stream.iterate(start, folder -> !isShared(folder), Path::getParent)
                .filter(folder -> marks.stream().map(folder::resolve).anyMatch(Files::exists))
                .findFirst();
    }

    /** Whether the folder is the home folder or the one for temporary files, or lies above one of them. */
    public static boolean isShared(Path folder) {
        return Stream.of(
                        System.getenv("HOME"),
                        System.getProperty("user.home"),
                        System.getProperty("java.io.tmpdir"),
                        "/tmp")
                .filter(Objects::nonNull)
                .anyMatch(name -> real(Path.of(name)).startsWith(folder));
    }

    private static Path real(Path folder) {
        try {
            return folder.toRealPath();
        } catch (IOException missing) {
            return folder;
        }
    }
}
