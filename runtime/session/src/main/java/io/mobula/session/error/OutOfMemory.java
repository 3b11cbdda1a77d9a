package io.mobula.session.error;

import io.mobula.process.HeapLimit;
import java.util.Optional;
import java.util.Set;

/** Finds the {@code OutOfMemoryError} that made a task or an actor's factory fail, and adds the memory sizes to its message. */
public final class OutOfMemory {
    /** HotSpot's message for an array that is longer than any array can be. Memory was not short then. */
    private static final String ARRAY_TOO_LONG = "Requested array size exceeds VM limit";

    private static final Set<String> HEAP_TOO_SMALL = Set.of("Java heap space", "GC overhead limit exceeded");

    private OutOfMemory() {}

    /** Finds the error itself, or one that a library has wrapped. */
    private static Optional<OutOfMemoryError> in(Throwable thrown) {
        Throwable at = thrown;
        for (int depth = 0; at != null && depth < 20; depth++, at = at.getCause())
            if (at instanceof OutOfMemoryError found) return Optional.of(found);
        return Optional.empty();
    }

    /** Whether memory was really short, so that other threads may have failed too. */
    public static boolean mayHaveHarmed(Throwable thrown) {
        return in(thrown)
                .filter(error -> !ARRAY_TOO_LONG.equals(error.getMessage()))
                .isPresent();
    }

    /** The {@code OutOfMemoryError} behind a failure, with the sizes; any other failure unchanged. */
    public static Throwable described(Throwable thrown, HeapLimit heap) {
        return in(thrown).<Throwable>map(error -> withLimit(error, heap)).orElse(thrown);
    }

    /**
     * Adds the heap's limit to the message if the heap was too small. Other memory, such as that of direct buffers, has
     * its own limits.
     */
    private static OutOfMemoryError withLimit(OutOfMemoryError error, HeapLimit heap) {
        if (!HEAP_TOO_SMALL.contains(String.valueOf(error.getMessage()))) return error;
        var described = new OutOfMemoryError(error.getMessage() + " (" + heap.describe() + ")");
        described.setStackTrace(error.getStackTrace());
        return described;
    }
}
