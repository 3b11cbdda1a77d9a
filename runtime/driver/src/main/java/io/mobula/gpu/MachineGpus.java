package io.mobula.gpu;

import io.mobula.api.Gpus;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.api.spi.system.CudaDevices;
import io.mobula.api.spi.system.SearchPath;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The GPUs that a node or an embedded program offers. They are found once, at its start. */
public final class MachineGpus {
    public static final String TYPE_LABEL = "gpu-type";

    /** Without its persistence mode, the driver of a machine with many devices needs several seconds. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /** The device of each number, as {@code CUDA_VISIBLE_DEVICES} names it. */
    final List<String> ids;

    final List<Device> devices;
    final Optional<NvidiaSmi> program;
    private final Optional<String> problem;

    private MachineGpus(List<String> ids, List<Device> devices, Optional<NvidiaSmi> program, Optional<String> problem) {
        this.ids = ids;
        this.devices = devices;
        this.program = program;
        this.problem = problem;
    }

    /**
     * Starts no process on a machine without {@code nvidia-smi}.
     *
     * @param configured the setting {@code node.resources.gpu}, which replaces the number that is found
     * @throws StartException if that is more than {@code CUDA_VISIBLE_DEVICES} allows
     */
    public static MachineGpus find(Map<String, String> environment, Optional<Double> configured) {
        return find(environment, configured, LIMIT);
    }

    static MachineGpus find(Map<String, String> environment, Optional<Double> configured, Duration limit) {
        Optional<List<String>> visible = CudaDevices.visible(environment);
        Optional<Integer> wanted = configured.map(amount -> (int) Math.ceil(amount));
        if (wanted.isPresent()
                && visible.isPresent()
                && wanted.get() > visible.get().size())
            throw new StartException(
                    ErrorCode.CONFIG_INVALID,
                    "node.resources.gpu asks for %d devices, but %s=%s allows %d. Lower or remove the setting, or change the variable"
                            .formatted(
                                    wanted.get(),
                                    Gpus.VARIABLE,
                                    environment.get(Gpus.VARIABLE),
                                    visible.get().size()),
                    null);
        boolean none = wanted.equals(Optional.of(0)) || visible.equals(Optional.of(List.of()));
        Optional<Path> file =
                none ? Optional.empty() : SearchPath.find("nvidia-smi", environment.getOrDefault("PATH", ""));
        if (file.isEmpty())
            return new MachineGpus(ids(visible, wanted.orElse(0)), List.of(), Optional.empty(), Optional.empty());
        var program = new NvidiaSmi(file.get(), limit);
        try {
            List<Device> devices = program.devices();
            int found = visible.map(ids -> known(ids, devices)).orElse(devices.size());
            Optional<String> problem = wanted.filter(count -> count > found)
                    .map(count ->
                            "node.resources.gpu asks for %d devices, but nvidia-smi lists %d, so work on the others will fail. Lower or remove the setting"
                                    .formatted(count, found));
            return new MachineGpus(ids(visible, wanted.orElse(found)), devices, Optional.of(program), problem);
        } catch (IOException failed) {
            if (wanted.isPresent())
                return new MachineGpus(ids(visible, wanted.get()), List.of(), Optional.of(program), Optional.empty());
            String problem = "No GPU is offered, because " + failed.getMessage()
                    + ". Fix the driver and start again, or set " + Gpus.VARIABLE + " to the empty text";
            return new MachineGpus(List.of(), List.of(), Optional.empty(), Optional.of(problem));
        }
    }

    private static List<String> ids(Optional<List<String>> visible, int count) {
        return visible.map(ids -> ids.subList(0, count))
                .orElseGet(() ->
                        IntStream.range(0, count).mapToObj(Integer::toString).toList());
    }

    /** The number of entries before the first that is unknown or repeated. The list has no MIG instances, so they are trusted. */
    private static int known(List<String> ids, List<Device> devices) {
        return (int) IntStream.range(0, ids.size())
                .takeWhile(i -> ids.indexOf(ids.get(i)) == i
                        && (ids.get(i).startsWith("MIG-")
                                || device(devices, ids.get(i)).isPresent()))
                .count();
    }

    static Optional<Device> device(List<Device> devices, String id) {
        return devices.stream().filter(device -> device.hasId(id)).findFirst();
    }

    public int count() {
        return ids.size();
    }

    /** The value of the label {@value #TYPE_LABEL}; empty unless all devices are known to have the same type. */
    public Optional<String> type() {
        List<Optional<String>> types = ids.stream()
                .map(id -> device(devices, id).map(Device::type))
                .distinct()
                .toList();
        return types.size() == 1 ? types.getFirst() : Optional.empty();
    }

    /** A warning about missing or unreadable devices, with its remedy. */
    public Optional<String> problem() {
        return problem;
    }
}
