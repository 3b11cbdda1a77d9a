package io.mobula.gpu;

import io.mobula.core.message.Demand;
import io.mobula.core.message.GpuDevices;
import io.mobula.report.GpuUse;
import io.mobula.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Keeps the latest figures of a node's GPUs, so that no question waits for {@code nvidia-smi}. Any thread may ask. */
public final class GpuWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private record Sample(List<Device> devices, Optional<String> failure) {}

    private final MachineGpus gpus;
    private final ScheduledExecutorService thread = Threads.scheduler("mobula-gpu-watch");
    private volatile Sample latest;

    public GpuWatch(MachineGpus gpus) {
        this.gpus = gpus;
        this.latest = new Sample(gpus.devices, Optional.empty());
    }

    public void start() {
        if (gpus.program.isEmpty()) return;
        var _ = thread.scheduleWithFixedDelay(
                this::sample, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    void sample() {
        try {
            latest = new Sample(gpus.program.orElseThrow().devices(), Optional.empty());
        } catch (IOException failed) {
            latest = new Sample(
                    List.of(),
                    Optional.of(
                            "The use of the GPUs is unknown, because " + failed.getMessage() + ". Check the driver"));
        }
    }

    /** The present problem with its remedy. */
    public Optional<String> fault() {
        return gpus.problem().or(latest::failure);
    }

    /** @param reserved the parts of the devices that work has */
    public List<GpuUse> use(Demand reserved) {
        long[] units = new long[gpus.count()];
        GpuDevices.add(units, reserved, 1);
        List<Device> devices = latest.devices;
        return IntStream.range(0, units.length)
                .mapToObj(number -> use(gpus.ids.get(number), units[number], devices))
                .toList();
    }

    private GpuUse use(String id, long reservedUnits, List<Device> devices) {
        Optional<Device> now = MachineGpus.device(devices, id);
        return new GpuUse(
                id,
                now.or(() -> MachineGpus.device(gpus.devices, id)).map(Device::name),
                reservedUnits / (double) Demand.UNIT,
                now.flatMap(Device::load),
                now.flatMap(Device::memoryUsedBytes),
                now.flatMap(Device::memoryTotalBytes));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
