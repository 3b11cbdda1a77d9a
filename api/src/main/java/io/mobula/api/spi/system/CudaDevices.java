package io.mobula.api.spi.system;

import io.mobula.api.Gpus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates the device numbers of this JVM into {@value Gpus#VARIABLE} for its children. */
public final class CudaDevices {
    private CudaDevices() {}

    /** The entries of the variable, up to the first one that names no device, as CUDA reads them. Empty if it is not set. */
    public static Optional<List<String>> visible(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(Gpus.VARIABLE))
                .map(value -> Stream.of(value.split(","))
                        .map(String::strip)
                        .takeWhile(entry -> entry.matches("\\d{1,9}|(GPU|MIG)-.+"))
                        .toList());
    }

    /** Implements {@link Gpus#ids}. */
    public static List<String> ids(List<Integer> numbers) {
        List<String> own = visible(System.getenv()).orElse(List.of());
        return numbers.stream()
                .map(number -> number < own.size() ? own.get(number) : number.toString())
                .toList();
    }

    /** Implements {@link Gpus#environment}, where no list means that the node has no GPUs. */
    public static Map<String, String> environment(Optional<List<Integer>> numbers) {
        return numbers.map(given -> Map.of(Gpus.VARIABLE, String.join(",", ids(given))))
                .orElse(Map.of());
    }
}
