package io.mobula.machine;

import io.mobula.machine.MachineMemory.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the memory limits of this process's control group and its ancestors, such as a container or a systemd slice. Supports cgroup versions 1 and 2.
 *
 * @param root the root of the file system, normally {@code /}
 */
record CgroupMemory(Path root) {
    /** The file names of a cgroup version, and the keys of reclaimable caches in {@code memory.stat}. */
    private enum Version {
        ONE("memory.limit_in_bytes", "memory.usage_in_bytes", "total_inactive_file,total_active_file"),
        TWO("memory.max", "memory.current", "inactive_file,active_file,slab_reclaimable");

        final String limit;
        final String used;
        private final String cached;

        Version(String limit, String used, String cached) {
            this.limit = limit;
            this.used = used;
            this.cached = cached;
        }
    }

    /** A mount point of a cgroup hierarchy. */
    private record Mount(Version version, String group, Path at) {}

    /** The memory state of each group that has a limit. */
    List<State> limits() {
        var found = new ArrayList<State>();
        for (Mount mount : mounts()) {
            Path own = mount.at().resolve(inside(ownGroup(mount.version()), mount.group()));
            for (Path group = own; group != null && group.startsWith(mount.at()); group = group.getParent())
                state(group, mount.version()).ifPresent(found::add);
        }
        return found;
    }

    private List<Mount> mounts() {
        var mounts = new ArrayList<Mount>();
        for (String line : lines(root.resolve("proc/self/mountinfo"))) {
            // 36 32 0:33 / /sys/fs/cgroup/memory rw,relatime - cgroup cgroup rw,memory
            String[] parts = line.split(" - ", 2);
            String[] where = parts[0].split(" ", -1);
            String[] what = parts.length < 2 ? new String[0] : parts[1].split(" ", -1);
            if (where.length < 5 || what.length < 3) continue;
            Path at = root.resolve(where[4].substring(1));
            if (what[0].equals("cgroup2")) mounts.add(new Mount(Version.TWO, where[3], at));
            if (what[0].equals("cgroup") && List.of(what[2].split(",", -1)).contains("memory"))
                mounts.add(new Mount(Version.ONE, where[3], at));
        }
        if (mounts.isEmpty()) mounts.add(new Mount(Version.TWO, "/", root.resolve("sys/fs/cgroup")));
        return mounts;
    }

    /** This process's group as the kernel names it: {@code 4:memory:/path} in version 1, {@code 0::/path} in version 2. */
    private String ownGroup(Version version) {
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            String[] parts = line.split(":", 3);
            if (parts.length < 3) continue;
            boolean meant = version == Version.TWO
                    ? parts[1].isEmpty()
                    : List.of(parts[1].split(",", -1)).contains("memory");
            if (meant) return parts[2];
        }
        return "/";
    }

    /** The group's path relative to the mount. Empty if the group is not below the mounted one, as in a container that sees only its own group. */
    private static String inside(String group, String mounted) {
        boolean below = mounted.equals("/") || group.equals(mounted) || group.startsWith(mounted + "/");
        String rest = mounted.equals("/") ? group : below ? group.substring(mounted.length()) : "";
        return rest.startsWith("/") ? rest.substring(1) : rest;
    }

    /**
     * Reads the memory limit and use of one control group. Empty if the group has no limit or its files are unreadable.
     */
    private static Optional<State> state(Path group, Version version) {
        try {
            if (Files.notExists(group.resolve(version.limit))) return Optional.empty();
            String limit = Files.readString(group.resolve(version.limit)).strip();
            if (limit.equals("max")) return Optional.empty();
            long total = Long.parseLong(limit);
            long used =
                    Long.parseLong(Files.readString(group.resolve(version.used)).strip());
            List<String> statistics = lines(group.resolve("memory.stat"));
            for (String cache : version.cached.split(",", -1)) used -= MachineMemory.figure(statistics, cache + " ");
            return Optional.of(new State(Math.clamp(total - used, 0, total), total));
        } catch (IOException | NumberFormatException unavailable) {
            return Optional.empty();
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException unavailable) {
            return List.of();
        }
    }
}
