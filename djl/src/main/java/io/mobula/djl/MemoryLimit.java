package io.mobula.djl;

import ai.djl.engine.EngineException;
import com.sun.management.OperatingSystemMXBean;
import io.mobula.api.resource.Resources;
import io.mobula.djl.DjlException.Code;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.Optional;

/**
 * Adds up the memory that a model needs, and refuses the model before the operating system would kill its process. The
 * memory for batches is unknown, so the sum is a lower bound.
 */
final class MemoryLimit {
    private final long limitBytes;
    private final String limit;
    private final int optimizerCopies;
    private double neededBytes;

    /** @param optimizerCopies the number of arrays that the optimizer keeps for each trainable parameter */
    MemoryLimit(Resources rank, int optimizerCopies) {
        long reservedBytes = (long) rank.amount(Resources.MEMORY);
        this.limitBytes = reservedBytes > 0 ? reservedBytes : machineBytes();
        this.limit = (reservedBytes > 0 ? "the rank has reserved " : "the machine has ") + text(limitBytes);
        this.optimizerCopies = optimizerCopies;
    }

    /** In a container, this is the container's limit. */
    private static long machineBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    /**
     * Translates the failure of an allocation in PyTorch; empty for other failures.
     *
     * @param subject the thing that does not fit, as the start of a sentence
     */
    static Optional<DjlException> explain(EngineException failure, String subject) {
        if (!String.valueOf(failure.getMessage()).contains("can't allocate memory")) return Optional.empty();
        return Optional.of(new DjlException(
                Code.MODEL_TOO_LARGE,
                subject + " does not fit into memory: " + failure.getMessage()
                        + ". Use smaller batches or a smaller model.",
                failure));
    }

    private static String text(long bytes) {
        return String.format(Locale.ROOT, "%,d MiB", Math.ceilDiv(bytes, 1 << 20));
    }

    void addFrozen(String name, long values) {
        add(name, values, 1);
    }

    void addTrainable(String name, long values) {
        add(name, values, 2 + optimizerCopies);
    }

    private void add(String name, long values, int copies) {
        neededBytes += (double) values * Float.BYTES * copies;
        if (neededBytes > limitBytes)
            throw new DjlException(
                    Code.MODEL_TOO_LARGE,
                    "The model does not fit: its parameters up to " + name + " need " + text((long) neededBytes)
                            + " with their gradients and the optimizer's state, but " + limit
                            + ". Each rank holds the whole model. Give the rank more memory, freeze parameters, or use"
                            + " a smaller model.");
    }
}
