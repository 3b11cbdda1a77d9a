package io.mobula.api;

import io.mobula.api.spi.Providers;
import io.mobula.api.spi.system.CudaDevices;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The GPUs that the node has given to the running task or actor. Pass {@link #numbers} to a library in this JVM, and
 * {@link #environment} to a process that you start yourself.
 *
 * <p>Devices have the numbers of {@code nvidia-smi}. So that CUDA uses these numbers too, the command {@code mobula}
 * sets {@code CUDA_DEVICE_ORDER=PCI_BUS_ID} unless that variable is set.
 *
 * <p>Thread safety: immutable. {@link #current()} works on the same threads as {@link TaskContext#current()}.
 */
public final class Gpus {
    /** The variable from which CUDA reads the devices that a process may use. */
    public static final String VARIABLE = "CUDA_VISIBLE_DEVICES";

    private static final Gpus UNMANAGED = new Gpus(Optional.empty());

    /** Empty outside a body, and on a node without GPUs. */
    private final Optional<List<Integer>> given;

    private Gpus(Optional<List<Integer>> given) {
        this.given = given;
    }

    /** The GPUs of the task, actor call or actor factory that runs on this thread. None on any other thread. */
    public static Gpus current() {
        try {
            return new Gpus(Providers.get().gpuNumbers());
        } catch (IllegalStateException noRuntime) {
            return UNMANAGED;
        }
    }

    public boolean isEmpty() {
        return numbers().isEmpty();
    }

    /** The numbers of the devices for CUDA in this JVM, as in {@code cuda:1}, in ascending order. */
    public List<Integer> numbers() {
        return given.orElse(List.of());
    }

    /**
     * The same devices as entries of {@value #VARIABLE} for another process. They differ from the {@link #numbers} if
     * this JVM has that variable itself: with {@code 4,5}, number 1 has the id {@code 5}.
     */
    public List<String> ids() {
        return CudaDevices.ids(numbers());
    }

    /**
     * The variables that limit a child process to these devices: {@value #VARIABLE}, which is empty for work without a
     * GPU. There are no variables outside a body, and on a node without GPUs.
     */
    public Map<String, String> environment() {
        return CudaDevices.environment(given);
    }

    @Override
    public String toString() {
        return isEmpty() ? "no GPU" : "GPU " + String.join(",", ids());
    }
}
