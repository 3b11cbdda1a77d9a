package io.mobula.store.memory;

import io.mobula.api.spi.SharedMemory;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The way to an arena's file, which no folder lists any more: a file descriptor of a process.
 *
 * @param name the file's former name. It has a random part, so no other file on any machine has had it
 */
public record ArenaAddress(long pid, int descriptor, String name) {
    /** Other processes of the same user can open this path. */
    Path path() {
        return Path.of("/proc/" + pid + "/fd/" + descriptor);
    }

    /** False on another machine, for another user, and after the descriptor was closed. */
    boolean leadsToArena() {
        try {
            return ArenaFile.isArenaName(name)
                    && isNamedBy(Files.readSymbolicLink(path()).toString());
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Whether a link or a line of {@code /proc} names this arena. */
    boolean isNamedBy(String text) {
        return text.endsWith("/" + name + " (deleted)");
    }

    /** The descriptors that this process has for an arena. Java does not expose the number of a channel's descriptor. */
    static List<ArenaAddress> inThisProcess(String name) throws IOException {
        var found = new ArrayList<ArenaAddress>();
        long pid = ProcessHandle.current().pid();
        try (DirectoryStream<Path> open = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path link : open) {
                var address = new ArenaAddress(
                        pid, Integer.parseInt(link.getFileName().toString()), name);
                if (address.leadsToArena()) found.add(address);
            }
        }
        if (found.isEmpty()) throw new IOException("/proc/self/fd does not list " + name);
        return found;
    }

    /** The place of the bytes in this arena, given its mapping. Empty if they lie elsewhere. */
    Optional<SharedMemory.Place> placeOf(MemorySegment bytes, MemorySegment map) {
        long offset = bytes.address() - map.address();
        boolean isInside = bytes.isNative() && offset >= 0 && offset <= map.byteSize() - bytes.byteSize();
        return isInside ? Optional.of(new SharedMemory.Place(path().toString(), offset)) : Optional.empty();
    }
}
