package io.mobula.node;

import com.sun.management.OperatingSystemMXBean;
import io.mobula.core.id.ProcessId;
import io.mobula.machine.MachineMemory;
import io.mobula.report.MachineUse;
import io.mobula.report.ProcessUse;
import io.mobula.watch.NodeWatch;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Measures the memory and CPU time of this process, and the load of its machine. */
record ProcessMeter(ProcessId self, Path dataDir) implements NodeWatch.Meter {
    private static final MachineMemory MEMORY = new MachineMemory(Path.of("/"));

    @Override
    public ProcessUse process() {
        ProcessHandle process = ProcessHandle.current();
        Runtime jvm = Runtime.getRuntime();
        return new ProcessUse(
                self.toString(),
                process.pid(),
                Optional.empty(),
                Optional.of(MEMORY.taken(process.pid())).filter(bytes -> bytes > 0),
                jvm.totalMemory() - jvm.freeMemory(),
                jvm.maxMemory(),
                process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis(),
                ManagementFactory.getThreadMXBean().getThreadCount());
    }

    @Override
    public Optional<MachineUse> machine() {
        return self.isExecutor() ? Optional.empty() : Optional.of(machine(dataDir));
    }

    static MachineUse machine(Path dataDir) {
        double load =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
        Optional<MachineMemory.State> memory = MEMORY.read();
        File disk = dataDir.toFile();
        Optional<Long> diskBytes = Optional.of(disk.getTotalSpace()).filter(bytes -> bytes > 0);
        return new MachineUse(
                Optional.of(load).filter(share -> share >= 0),
                memory.map(state -> state.totalBytes() - state.availableBytes()),
                memory.map(MachineMemory.State::totalBytes),
                diskBytes.map(total -> total - disk.getUsableSpace()),
                diskBytes);
    }
}
