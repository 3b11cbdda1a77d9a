package io.mobula.run.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.WireWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The input of a hash, such as a cache key or the version of an asset. Different values give different bytes.
 *
 * <p>Stored hashes are compared with new ones, so these bytes never change.
 */
@CanIgnoreReturnValue
public final class HashInput {
    private final WireWriter out = new WireWriter();

    public HashInput() {
        number(1);
    }

    public HashInput number(long value) {
        out.varint(value);
        return this;
    }

    public HashInput flag(boolean value) {
        return number(value ? 1 : 0);
    }

    @SuppressWarnings("EnumOrdinal") // the order of stored enums is part of the format, and tested
    public HashInput constant(Enum<?> value) {
        return number(value.ordinal());
    }

    public HashInput text(String value) {
        return bytes(value.getBytes(UTF_8));
    }

    public <T> HashInput list(Collection<T> items, BiConsumer<HashInput, T> each) {
        number(items.size());
        items.forEach(item -> each.accept(this, item));
        return this;
    }

    public <T> HashInput map(Map<String, T> entries, BiConsumer<HashInput, T> each) {
        return list(entries.entrySet(), (_, entry) -> each.accept(text(entry.getKey()), entry.getValue()));
    }

    public <T> HashInput optional(Optional<T> item, BiConsumer<HashInput, T> present) {
        return list(item.stream().toList(), present);
    }

    public HashInput value(Value value) {
        return bytes(value.saved().bytes()).files(value.saved().files()).flag(value.isList());
    }

    private HashInput files(List<SavedValue.File> files) {
        return list(files, (_, file) -> text(file.sha256()).number(file.sizeBytes()));
    }

    public HashInput bytes(byte[] value) {
        out.withLength(value);
        return this;
    }

    /** The number of {@linkplain #toBytes bytes} so far. */
    public int size() {
        return out.size();
    }

    /** Whether nothing was added. */
    public boolean isEmpty() {
        return out.size() == 1;
    }

    /** The SHA-256 hash, in hexadecimal digits. */
    public String sha256() {
        return Digests.hex(Digests.sha256(toBytes()));
    }

    public byte[] toBytes() {
        return out.toBytes();
    }
}
