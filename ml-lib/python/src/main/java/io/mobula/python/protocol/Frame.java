package io.mobula.python.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.python.PythonException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The fields of one message as two sequences, of numbers and of blobs. Each is read in the order in which it was written. Not thread-safe. */
final class Frame {

    final int kind;
    final List<MemorySegment> blobs;
    long[] numbers;
    int numberCount;
    private int nextNumber;
    private int nextBlob;

    Frame(int kind) {
        this(kind, new long[16], new ArrayList<>(2));
        numberCount = 0;
    }

    Frame(int kind, long[] numbers, List<MemorySegment> blobs) {
        this.kind = kind;
        this.numbers = numbers;
        this.numberCount = numbers.length;
        this.blobs = blobs;
    }

    @CanIgnoreReturnValue
    Frame add(long number) {
        if (numberCount == numbers.length) numbers = Arrays.copyOf(numbers, 2 * numberCount);
        numbers[numberCount++] = number;
        return this;
    }

    @CanIgnoreReturnValue
    Frame add(boolean flag) {
        return add(flag ? 1 : 0);
    }

    @CanIgnoreReturnValue
    Frame add(MemorySegment blob) {
        blobs.add(blob);
        return this;
    }

    @CanIgnoreReturnValue
    Frame add(byte[] bytes) {
        return add(MemorySegment.ofArray(bytes));
    }

    @CanIgnoreReturnValue
    Frame add(String text) {
        return add(text.getBytes(UTF_8));
    }

    /** Writes whether the optional field is present, which it must then follow. */
    boolean has(Optional<?> field) {
        add(field.isPresent());
        return field.isPresent();
    }

    long number() {
        return numbers[nextNumber++];
    }

    boolean flag() {
        return number() != 0;
    }

    Optional<Long> optionalNumber() {
        return flag() ? Optional.of(number()) : Optional.empty();
    }

    List<Long> numberList() {
        var list = new ArrayList<Long>();
        for (long left = number(); left > 0; left--) list.add(number());
        return list;
    }

    MemorySegment blob() {
        return blobs.get(nextBlob++);
    }

    byte[] bytes() {
        MemorySegment blob = blob();
        if (blob.heapBase().orElse(null) instanceof byte[] whole) return whole;
        if (blob.byteSize() < Integer.MAX_VALUE - Long.BYTES) return blob.toArray(ValueLayout.JAVA_BYTE);
        throw new PythonException(
                PythonException.Code.PYTHON_VALUE_UNFIT,
                "A value from Python has more than 2 GiB as JSON. Return arrays, or take a PythonValue",
                null);
    }

    String text() {
        return new String(bytes(), UTF_8);
    }

    List<String> textList() {
        var list = new ArrayList<String>();
        for (long left = number(); left > 0; left--) list.add(text());
        return list;
    }
}
