package io.mobula.gpu;

import java.util.Optional;

/** One line of {@code nvidia-smi}. Figures that it does not report are empty. */
record Device(
        String index,
        String uuid,
        String name,
        Optional<Double> load,
        Optional<Long> memoryUsedBytes,
        Optional<Long> memoryTotalBytes) {
    private static final int MAX_LABEL_CHARS = 64;

    /** Whether an entry of {@code CUDA_VISIBLE_DEVICES} names this device: by its index, or by the start of its UUID. */
    boolean hasId(String id) {
        return index.equals(id) || uuid.startsWith(id);
    }

    /** The name as the value of a label: {@code NVIDIA GeForce RTX 4090} becomes {@code RTX-4090}. */
    String type() {
        String type = name.replaceFirst("^(NVIDIA |Tesla |GeForce )+", "").replaceAll("[^A-Za-z0-9._-]+", "-");
        return type.substring(0, Math.min(type.length(), MAX_LABEL_CHARS));
    }
}
