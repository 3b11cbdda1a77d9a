package io.mobula.run.host;

import io.mobula.run.log.Ending;
import io.mobula.run.log.Value;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Checks that the project's storage has room for the records of a host's results. Steps can end much faster than the
 * journal writes, so a check also counts the results that still wait for the journal. Thread safety: any thread.
 */
final class RecordRoom {
    /** A check is a round trip to the journal's leader, so many small results share one. */
    static final long BYTES_PER_CHECK = 256 << 10;

    /** About the size of the events of one attempt, without its result. */
    private static final long EVENT_BYTES = 256;

    private final LongConsumer check;
    private final Supplier<List<Result>> unrecorded;
    private final AtomicLong uncheckedBytes = new AtomicLong();

    /**
     * @param check throws if the project has no room for this many bytes
     * @param unrecorded the results that the journal may not have yet
     */
    RecordRoom(LongConsumer check, Supplier<List<Result>> unrecorded) {
        this.check = check;
        this.unrecorded = unrecorded;
    }

    /** Failure: {@code DURABLE_STORE_FULL}. After a refusal, every call checks until one finds room. */
    void require(Value result) {
        if (uncheckedBytes.addAndGet(recordBytes(result)) < BYTES_PER_CHECK) return;
        long waitingBytes = unrecorded.get().stream()
                .mapToLong(waiting ->
                        waiting.ending() instanceof Ending.Succeeded(Value value) ? recordBytes(value) : EVENT_BYTES)
                .sum();
        check.accept(waitingBytes + BYTES_PER_CHECK);
        uncheckedBytes.set(0);
    }

    private static long recordBytes(Value result) {
        return EVENT_BYTES + result.saved().bytes().length;
    }
}
