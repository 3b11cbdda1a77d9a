package io.mobula.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Reads how much of the memory that this process may use is still free.
 *
 * @param root the root of the file system, normally {@code /}
 */
record MachineMemory(Path root) {
    private static final long KIB = 1024;

    /**
     * The available and total memory of a machine or a control group.
     *
     * @param availableBytes free memory plus reclaimable caches
     */
    record State(long availableBytes, long totalBytes) {
        double share() {
            return totalBytes == 0 ? 1 : (double) availableBytes / totalBytes;
        }
    }

    /** The free memory of the machine or of a control group around this process, whichever has the smallest share left. Empty if the system does not report it. */
    Optional<State> read() {
        try {
            List<String> lines = Files.readAllLines(root.resolve("proc/meminfo"));
            var machine = new State(figure(lines, "MemAvailable:") * KIB, figure(lines, "MemTotal:") * KIB);
            State scarcest = machine;
            for (State group : new CgroupMemory(root).limits())
                if (group.totalBytes() < machine.totalBytes() && group.share() < scarcest.share()) scarcest = group;
            return Optional.of(scarcest);
        } catch (IOException | NumberFormatException unavailable) {
            return Optional.empty();
        }
    }

    /** The resident memory of a process in bytes; 0 if it has exited. */
    long taken(long pid) {
        try {
            return figure(Files.readAllLines(root.resolve("proc/" + pid + "/status")), "VmRSS:") * KIB;
        } catch (IOException | NumberFormatException ended) {
            return 0;
        }
    }

    static long figure(List<String> lines, String name) {
        for (String line : lines)
            if (line.startsWith(name))
                return Long.parseLong(line.substring(name.length()).strip().split(" ", 2)[0]);
        return 0;
    }
}
