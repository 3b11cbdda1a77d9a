package io.mobula.run.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.SavedValue;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Writes the fields of one journal record, after a byte with the version of the format. */
@CanIgnoreReturnValue
public final class RecordWriter {
    static final int VERSION = 1;

    private byte[] buffer = new byte[128];
    private int size;

    public RecordWriter() {
        number(VERSION);
    }

    /** Writes seven bits a byte, the lowest first. */
    public RecordWriter number(long value) {
        reserve(10);
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) buffer[size++] = (byte) (rest | 0x80);
        buffer[size++] = (byte) rest;
        return this;
    }

    public RecordWriter flag(boolean value) {
        return number(value ? 1 : 0);
    }

    @SuppressWarnings("EnumOrdinal") // the order of stored enums is part of the format, and tested
    public RecordWriter constant(Enum<?> value) {
        return number(value.ordinal());
    }

    public RecordWriter text(String value) {
        return bytes(value.getBytes(UTF_8));
    }

    public <T> RecordWriter list(Collection<T> items, BiConsumer<RecordWriter, T> each) {
        number(items.size());
        items.forEach(item -> each.accept(this, item));
        return this;
    }

    public <T> RecordWriter map(Map<String, T> entries, BiConsumer<RecordWriter, T> each) {
        return list(entries.entrySet(), (_, entry) -> each.accept(text(entry.getKey()), entry.getValue()));
    }

    public <T> RecordWriter optional(Optional<T> item, BiConsumer<RecordWriter, T> present) {
        return list(item.stream().toList(), present);
    }

    public RecordWriter value(Value value) {
        return bytes(value.saved().bytes()).files(value.saved().files()).flag(value.isList());
    }

    RecordWriter files(List<SavedValue.File> files) {
        return list(files, (_, file) -> text(file.sha256()).number(file.sizeBytes()));
    }

    public RecordWriter bytes(byte[] value) {
        number(value.length);
        reserve(value.length);
        System.arraycopy(value, 0, buffer, size, value.length);
        size += value.length;
        return this;
    }

    private void reserve(int bytes) {
        if (buffer.length - size < bytes) buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, size + bytes));
    }

    public int size() {
        return size;
    }

    /** The SHA-256 hash of the record, in hexadecimal digits. */
    public String sha256() {
        return Digests.hex(Digests.sha256(toBytes()));
    }

    public byte[] toBytes() {
        return Arrays.copyOf(buffer, size);
    }
}
