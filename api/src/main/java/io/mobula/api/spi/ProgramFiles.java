package io.mobula.api.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@link FileOffer} of a program, as one of its processes sees it. Thread safety: any thread. */
public interface ProgramFiles {
    /**
     * A node's copy of the program's folder.
     *
     * @param original the path of that folder on the program's machine
     * @param withheld the relative paths that have stayed behind; that of a folder ends with a slash
     * @param remedy tells the user how to send them
     */
    record Copy(Path original, Path folder, List<String> withheld, String remedy) {
        /** Empty for a path outside the program's folder. */
        public Optional<Path> find(Path ofProgram) {
            return ofProgram.startsWith(original)
                    ? Optional.of(folder.resolve(original.relativize(ofProgram)))
                    : Optional.empty();
        }
    }

    /** Whether this process sees the program's folder itself. */
    boolean isInPlace();

    /** Empty in place, and in a process that has a private working folder. */
    Optional<Copy> copy();

    /** The place of the program's working folder here. */
    Path workingFolder();

    /** Empty on another machine without the user's consent. */
    Map<String, String> variables();

    Map<String, String> settings();

    /** Keeps the folder and the settings on this machine, for work of the job that starts after the program's end. */
    void keep() throws IOException;

    /** Brings the files that work has written after the end of a program into that program's folder on this machine. */
    CollectedFiles collectInto(Path folder) throws IOException;

    /** Fills a new folder from one of {@link FileOffer#otherFolders}. Needs the program to run. */
    void copyFolder(Path original, Path target) throws IOException;

    /** Fills a new folder from {@link FileOffer#installation}. Needs the program to run. */
    void copyInstallation(Path target) throws IOException;
}
