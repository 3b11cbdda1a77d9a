package io.mobula.report;

import java.util.Optional;

/**
 * One GPU of a node. Figures that {@code nvidia-smi} does not report are empty. They include the processes of other
 * programs.
 *
 * @param id the device as {@code CUDA_VISIBLE_DEVICES} names it
 * @param reserved the part that tasks, actors and placement groups have, from 0 to 1
 * @param load the share of the time in which it has computed lately, from 0 to 1
 */
public record GpuUse(
        String id,
        Optional<String> name,
        double reserved,
        Optional<Double> load,
        Optional<Long> memoryUsedBytes,
        Optional<Long> memoryTotalBytes) {}
