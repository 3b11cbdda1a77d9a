package io.mobula.python.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A message with two sequences, of numbers and of blobs. Each is read in the order in which it was written. Not thread-safe. */
final class Message {
    final Kind kind;
    final ArrayDeque<Long> numbers = new ArrayDeque<>();
    final ArrayDeque<MemorySegment> blobs = new ArrayDeque<>(2);

    Message(Kind kind) {
        this.kind = kind;
    }

    @CanIgnoreReturnValue
    Message add(long number) {
        numbers.add(number);
        return this;
    }

    @CanIgnoreReturnValue
    Message add(boolean flag) {
        return add(flag ? 1 : 0);
    }

    @CanIgnoreReturnValue
    Message add(MemorySegment blob) {
        blobs.add(blob);
        return this;
    }

    @CanIgnoreReturnValue
    Message add(String text) {
        return add(MemorySegment.ofArray(text.getBytes(UTF_8)));
    }

    long number() {
        return numbers.remove();
    }

    boolean flag() {
        return number() != 0;
    }

    MemorySegment blob() {
        return blobs.remove();
    }

    byte[] bytes() {
        return blob().toArray(ValueLayout.JAVA_BYTE);
    }

    String text() {
        return new String(bytes(), UTF_8);
    }

    JsonNode json() {
        return JsonMapper.shared().readTree(bytes());
    }

    /** Reads a kind, and returns the rest as a message of that kind. */
    @SuppressWarnings("EnumOrdinal") // as in MessageSocket
    Message inner() {
        var inner = new Message(Kind.values()[(int) number()]);
        inner.numbers.addAll(numbers);
        inner.blobs.addAll(blobs);
        return inner;
    }

    /** Reads a count, and then that many items. */
    <T> List<T> list(Supplier<T> item) {
        var items = new ArrayList<T>();
        for (long left = number(); left > 0; left--) items.add(item.get());
        return items;
    }
}
