package io.mobula.session.map;

import io.mobula.api.error.ValueException;
import io.mobula.wire.value.Isolation;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects the next batch from the input of a map. It copies each item before the next one is read, because an input may
 * reuse one object.
 *
 * <p>Thread safety: one thread may add items while another takes them.
 */
public abstract sealed class ItemSource permits IteratorSource, StreamSource {
    private final Isolation isolation;
    private PackedValues collected = new PackedValues();
    private long first;
    private long bytes;
    private long firstAddedNanos;
    private BatchSize size = BatchSize.FIRST;
    private long maxBytes = Long.MAX_VALUE;
    private boolean ended;
    private @Nullable Throwable failure;

    ItemSource(Isolation isolation) {
        this.isolation = isolation;
    }

    /** Adds items, now or later. A later change of {@link #nanosUntilDue} is reported to {@code onChange}. */
    abstract void read(Runnable onChange);

    /** Ends the reading. */
    abstract void stop();

    /** The next batch, if it is due. */
    final synchronized Optional<Items> take(BatchSize wanted, long wantedBytes, Runnable onChange) {
        size = wanted;
        maxBytes = wantedBytes;
        if (!ended) read(onChange);
        if (nanosUntilDue() > 0) return Optional.empty();
        var items = new Items(first, collected, bytes);
        first += items.count();
        collected = new PackedValues();
        bytes = 0;
        return Optional.of(items);
    }

    /** A batch is due when it is full, is the last one, or has waited long enough for more items. */
    final synchronized long nanosUntilDue() {
        if (collected.isEmpty()) return Long.MAX_VALUE;
        return ended || isFull() ? 0 : size.nanos() - (System.nanoTime() - firstAddedNanos);
    }

    /** Whether all items were taken. If the input has ended with an exception, this then throws it. */
    final synchronized boolean isExhausted() {
        if (!ended || !collected.isEmpty()) return false;
        return switch (failure) {
            case null -> true;
            case RuntimeException unchecked -> throw unchecked;
            case Error error -> throw error;
            default -> throw new IllegalStateException("The input of a map failed: " + failure, failure);
        };
    }

    /** Returns whether the item is the first of its batch. The caller has the lock. */
    final boolean add(@Nullable Object item) {
        try {
            bytes += isolation.estimateBytes(item);
            collected.add(isolation.copy(item));
        } catch (ValueException refused) {
            long index = first + collected.size();
            throw new ValueException(
                    refused.code(), "Item " + index + " of a map: " + refused.detail(), Map.of("item", index), refused);
        }
        if (collected.size() > 1) return false;
        firstAddedNanos = System.nanoTime();
        return true;
    }

    /** The caller has the lock. */
    final boolean isFull() {
        return collected.size() >= size.items() || bytes >= maxBytes;
    }

    /** @param thrown null at the regular end of the input */
    final synchronized void end(@Nullable Throwable thrown) {
        ended = true;
        failure = thrown;
    }
}
