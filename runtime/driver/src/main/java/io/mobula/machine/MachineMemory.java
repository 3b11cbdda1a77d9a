package io.mobula.machine;

import io.mobula.api.spi.MobulaProvider.MemoryUse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads how much of the memory that this process may use is still free.
 *
 * @param root the root of the file system, normally {@code /}
 */
public record MachineMemory(Path root) {
    private static final long KIB = 1024;

    /**
     * The available and total memory of a machine or a control group.
     *
     * @param availableBytes free memory plus reclaimable caches
     */
    public record State(long availableBytes, long totalBytes) {
        public double share() {
            return totalBytes == 0 ? 1 : (double) availableBytes / totalBytes;
        }
    }

    /** The free memory of the machine or of a control group around this process, whichever has the smallest share left. Empty if the system does not report it. */
    public Optional<State> read() {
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

    /** The memory of the machine, or the lowest limit of a control group around this process. Without Linux, the largest heap. */
    public static long limitBytes() {
        return new MachineMemory(Path.of("/"))
                .limit()
                .orElse(Runtime.getRuntime().maxMemory());
    }

    /** The memory of a process with its descendants, beside the free memory. Empty if the system does not report it. */
    public static Optional<MemoryUse> of(long pid) {
        var memory = new MachineMemory(Path.of("/"));
        return memory.read()
                .map(state -> new MemoryUse(
                        memory.takenWithChildren(List.of(pid)).get(pid), state.availableBytes(), state.totalBytes()));
    }

    OptionalLong limit() {
        try {
            long bytes = figure(Files.readAllLines(root.resolve("proc/meminfo")), "MemTotal:") * KIB;
            for (State group : new CgroupMemory(root).limits()) bytes = Math.min(bytes, group.totalBytes());
            return bytes > 0 ? OptionalLong.of(bytes) : OptionalLong.empty();
        } catch (IOException | NumberFormatException unavailable) {
            return OptionalLong.empty();
        }
    }

    /** The resident memory of a process in bytes; 0 if it has exited. */
    public long taken(long pid) {
        return figureOf(pid, "status", "VmRSS:") * KIB;
    }

    /** The memory of each of these processes together with all its descendants, in bytes. Reads the list of all processes. */
    public Map<Long, Long> takenWithChildren(Collection<Long> pids) {
        Map<Long, List<Long>> children = children();
        var bytes = new HashMap<Long, Long>();
        for (long pid : pids) {
            long sum = taken(pid);
            var seen = new HashSet<>(List.of(pid));
            var open = new ArrayDeque<>(children.getOrDefault(pid, List.of()));
            while (!open.isEmpty()) {
                long child = open.remove();
                if (!seen.add(child)) continue; // a pid was reused while the list was read
                sum += share(child);
                open.addAll(children.getOrDefault(child, List.of()));
            }
            bytes.put(pid, sum);
        }
        return bytes;
    }

    /** Forked workers share most of their pages, so each counts only its part of those, if the system reports it. */
    private long share(long pid) {
        long proportional = figureOf(pid, "smaps_rollup", "Pss:") * KIB;
        return proportional > 0 ? proportional : taken(pid);
    }

    private Map<Long, List<Long>> children() {
        String[] names =
                Objects.requireNonNullElse(root.resolve("proc").toFile().list(), new String[0]);
        return Stream.of(names)
                .filter(name -> name.matches("\\d+"))
                .map(Long::valueOf)
                .collect(Collectors.groupingBy(pid -> figureOf(pid, "status", "PPid:")));
    }

    /** Returns 0 if the process has exited. */
    private long figureOf(long pid, String file, String name) {
        try {
            return figure(
                    Files.readAllLines(root.resolve("proc/" + pid + "/" + file), StandardCharsets.ISO_8859_1), name);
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
