package io.mobula.run.earlier;

import io.mobula.run.record.WireReader;
import io.mobula.run.record.WireWriter;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How an earlier release wrote one value.
 *
 * @param reader returns a value of {@link Fields}
 * @param writer gets null for a field that is missing
 */
record Form(Function<WireReader, Object> reader, BiConsumer<@Nullable Object, WireWriter> writer) {
    /** An integer, a flag, or a constant of an enum. */
    static final Form NUMBER = new Form(WireReader::varint, (value, out) -> out.varint(Fields.numberOf(value)));

    /** A text or bytes. */
    static final Form TEXT = new Form(WireReader::withLength, (value, out) -> out.withLength(Fields.bytesOf(value)));

    /** A {@code double}, written as the integer with its bits. */
    static final Form DOUBLE_BITS = new Form(
            in -> Double.longBitsToDouble(in.varint()),
            (value, out) -> out.varint(value == null ? 0 : Double.doubleToLongBits((Double) value)));

    /** Milliseconds, for a {@code Duration} or an {@code Instant}. */
    static final Form MILLIS =
            new Form(in -> timeOf(in.varint()).toBytes(), (value, out) -> out.varint(millisOf(Fields.of(value))));

    /** A nested record. */
    static Form message(Layout... parts) {
        Layout layout = Layout.of(parts);
        return new Form(in -> layout.read(in).toBytes(), (value, out) -> layout.write(Fields.of(value), out));
    }

    /** The fields of a {@code Duration} or an {@code Instant}. */
    static Fields timeOf(long millis) {
        return new Fields().add(1, Math.floorDiv(millis, 1_000)).add(2, Math.floorMod(millis, 1_000) * 1_000_000L);
    }

    static long millisOf(Fields time) {
        return time.number(1) * 1_000 + time.number(2) / 1_000_000;
    }

    Object read(WireReader in) {
        return reader.apply(in);
    }

    void write(@Nullable Object value, WireWriter out) {
        writer.accept(value, out);
    }
}
