package io.mobula.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineMemoryTest {
    private static final long KIB = 1024;

    @TempDir
    private Path root;

    private void file(String name, String text) throws IOException {
        Path path = root.resolve(name);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    @Test
    void aContainersLimitCountsWhereThereIsOne() throws IOException {
        var memory = new MachineMemory(root);
        assertEquals(Optional.empty(), memory.read(), "the system does not tell");

        file("proc/meminfo", "MemTotal:       1000 kB\nMemFree: 5 kB\nMemAvailable:    400 kB\n");
        var machine = Optional.of(new MachineMemory.State(400 * KIB, 1_000 * KIB));
        assertEquals(machine, memory.read());

        file("sys/fs/cgroup/memory.max", "max\n");
        assertEquals(machine, memory.read());
        file("sys/fs/cgroup/memory.max", "500000\n");
        file("sys/fs/cgroup/memory.current", "450000\n");
        file("sys/fs/cgroup/memory.stat", "anon 400000\nactive_file 7000\ninactive_file 20000\n");
        assertEquals(Optional.of(new MachineMemory.State(77_000, 500_000)), memory.read());

        file("proc/12/status", "Name: java\nVmRSS:\t     300 kB\n");
        assertEquals(300 * KIB, memory.taken(12));
        assertEquals(0, memory.taken(13));
    }

    /** A node under systemd: its slice has less left than the service in it. */
    @Test
    void theGroupWithTheLeastLeftCounts() throws IOException {
        file("proc/meminfo", "MemTotal: 1000000 kB\nMemAvailable: 900000 kB\n");
        file("proc/self/mountinfo", "42 32 0:39 / /sys/fs/cgroup rw,relatime - cgroup2 cgroup2 rw\n");
        file("proc/self/cgroup", "0::/mobula.slice/node.service\n");
        file("sys/fs/cgroup/mobula.slice/memory.max", "800000\n");
        file("sys/fs/cgroup/mobula.slice/memory.current", "700000\n");
        file("sys/fs/cgroup/mobula.slice/node.service/memory.max", "400000\n");
        file("sys/fs/cgroup/mobula.slice/node.service/memory.current", "100000\n");
        assertEquals(Optional.of(new MachineMemory.State(100_000, 800_000)), new MachineMemory(root).read());
        assertEquals(400_000, new MachineMemory(root).limit().orElseThrow());
    }

    @Test
    void cgroupVersionOneIsSupported() throws IOException {
        file("proc/meminfo", "MemTotal: 1000000 kB\nMemAvailable: 900000 kB\n");
        file("proc/self/mountinfo", """
            33 32 0:30 / /sys/fs/cgroup/cpu rw - cgroup cgroup rw,cpu
            36 32 0:33 /docker/a1 /sys/fs/cgroup/memory ro - cgroup cgroup rw,memory
            """);
        file("proc/self/cgroup", "4:cpu:/\n3:memory:/docker/a1\n0::/\n");
        file("sys/fs/cgroup/memory/memory.limit_in_bytes", "500000\n");
        file("sys/fs/cgroup/memory/memory.usage_in_bytes", "490000\n");
        file(
                "sys/fs/cgroup/memory/memory.stat",
                "active_file 1\ntotal_active_file 100000\ntotal_inactive_file 50000\n");
        assertEquals(Optional.of(new MachineMemory.State(160_000, 500_000)), new MachineMemory(root).read());
        file("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
        assertEquals(900_000 * KIB, new MachineMemory(root).read().orElseThrow().availableBytes());
        assertEquals(1_000_000 * KIB, new MachineMemory(root).limit().orElseThrow());
    }
}
