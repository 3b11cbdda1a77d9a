package io.mobula.trigger.files;

import io.mobula.api.spi.system.OpenDescriptors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;

/** Finds the listed files that a process of this machine is still writing. */
public final class OpenWriters {
    private OpenWriters() {}

    /** Whether the owner of this file is a user whose processes can be seen. */
    static boolean seesOwnerOf(Path file) throws IOException {
        Object own = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        return own.equals(0) || own.equals(Files.getAttribute(file, "unix:uid"));
    }

    /** Those of these local files that are open for writing. It blocks if their disk does. */
    public static Set<ListedFile> among(Collection<ListedFile> files) {
        var paths = new HashMap<ListedFile, Path>();
        var names = new HashSet<Path>();
        for (ListedFile listed : files) {
            try {
                Path file = PathText.path(listed.address()).toRealPath();
                paths.put(listed, file);
                names.add(file.getFileName());
            } catch (IOException gone) {
                // Nobody writes it under this name.
            }
        }
        if (paths.isEmpty()) return Set.of();
        // A container may know the file under another path.
        var open = OpenDescriptors.inProc(path -> names.contains(path.getFileName()));
        paths.values().removeIf(file -> (open.flagsOf(file).orElse(0) & OpenDescriptors.WRITES) == 0);
        return paths.keySet();
    }
}
