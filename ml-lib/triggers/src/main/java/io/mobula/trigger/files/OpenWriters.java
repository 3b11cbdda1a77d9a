package io.mobula.trigger.files;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the files that a process of this machine has open for writing, in Linux's {@code /proc}. Unless this process is root's, it
 * sees only the processes of its own user.
 */
public final class OpenWriters {
    private static final Path PROC = Path.of("/proc");

    private OpenWriters() {}

    /** Whether the owner of this file is a user whose processes can be seen. */
    static boolean seesOwnerOf(Path file) throws IOException {
        Object own = Files.getAttribute(PROC.resolve("self"), "unix:uid");
        return own.equals(0) || own.equals(Files.getAttribute(file, "unix:uid"));
    }

    /** Those of these local files that are open for writing. It blocks if their disk does. */
    public static Set<ListedFile> among(Collection<ListedFile> files) {
        var open = new HashSet<ListedFile>();
        if (files.isEmpty()) return open;
        Map<Path, List<Path>> descriptors = descriptorsByFileName();
        for (ListedFile listed : files) {
            try {
                Path file = PathText.path(listed.address()).toRealPath();
                if (descriptors.getOrDefault(file.getFileName(), List.of()).stream()
                        .anyMatch(descriptor -> writes(descriptor, file))) open.add(listed);
            } catch (IOException gone) {
                // Nobody writes it under this name.
            }
        }
        return open;
    }

    /** A container may know the file under another path. Only names are read here, so that a hanging disk of others does no harm. */
    private static Map<Path, List<Path>> descriptorsByFileName() {
        var all = new HashMap<Path, List<Path>>();
        for (Path process : entries(PROC, "[0-9]*"))
            for (Path descriptor : entries(process.resolve("fd"), "*")) {
                try {
                    all.computeIfAbsent(Files.readSymbolicLink(descriptor).getFileName(), _ -> new ArrayList<>())
                            .add(descriptor);
                } catch (IOException closed) {
                    // It was closed meanwhile.
                }
            }
        return all;
    }

    /** The permissions of a descriptor's link are the mode in which it was opened. */
    private static boolean writes(Path descriptor, Path file) {
        try {
            return Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE)
                    && Files.isSameFile(descriptor, file);
        } catch (IOException closed) {
            return false;
        }
    }

    private static List<Path> entries(Path folder, String glob) {
        var found = new ArrayList<Path>();
        try (var stream = Files.newDirectoryStream(folder, glob)) {
            stream.forEach(found::add);
        } catch (IOException | DirectoryIteratorException endedOrOfAnotherUser) {
            // It has no files that could be seen.
        }
        return found;
    }
}
