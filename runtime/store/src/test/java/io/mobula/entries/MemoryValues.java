package io.mobula.entries;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.code.Blob;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.DurableValues;
import io.mobula.durable.ProcessValues;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Durable values in the heap. A value without a claim lasts only while a log names it. */
final class MemoryValues implements DurableValues {
    private final Map<DurableValue, byte[]> files = new HashMap<>();
    private final Set<DurableValue> claimed = new HashSet<>();
    boolean isFull;
    long savedBytes;

    @Override
    public DurableValue save(Blob blob) {
        if (isFull) throw new ObjectStoreFullException(ErrorCode.DURABLE_STORE_FULL, "No room", null);
        var bytes = new ByteArrayOutputStream();
        try {
            blob.copyTo(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var value = new DurableValue(ProcessValues.hash(blob), blob.sizeBytes());
        files.put(value, bytes.toByteArray());
        claimed.add(value);
        savedBytes += blob.sizeBytes();
        return value;
    }

    @Override
    public void claim(DurableValue value) {
        var _ = load(value);
        claimed.add(value);
    }

    @Override
    public void unclaim(DurableValue value) {
        claimed.remove(value);
    }

    @Override
    public MemorySegment load(DurableValue value) {
        byte[] bytes = files.get(value);
        if (bytes == null) throw new ObjectLostException(ErrorCode.OBJECT_LOST, value + " is deleted", null);
        return MemorySegment.ofArray(bytes);
    }

    int count() {
        return files.size();
    }

    void expireClaims() {
        claimed.clear();
    }

    void deleteUnless(Predicate<DurableValue> isNamed) {
        files.keySet().removeIf(value -> !claimed.contains(value) && !isNamed.test(value));
    }
}
