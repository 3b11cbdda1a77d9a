package io.mobula.migration;

import io.mobula.api.spi.WireReader;

/** How an earlier release wrote one value. */
interface Form {
    /** An integer, a flag, or a constant of an enum. */
    Form NUMBER = WireReader::varint;

    /** A text or bytes. */
    Form TEXT = WireReader::withLength;

    /** A {@code double}, written as the integer with its bits. */
    Form DOUBLE_BITS = in -> Double.longBitsToDouble(in.varint());

    /** Milliseconds, for a {@code Duration} or an {@code Instant}. */
    Form MILLIS = in -> {
        long millis = in.varint();
        return new Fields()
                .add(1, Math.floorDiv(millis, 1_000))
                .add(2, Math.floorMod(millis, 1_000) * 1_000_000L)
                .toBytes();
    };

    /** Returns a value of {@link Fields}. */
    Object read(WireReader in);

    /** A nested record. */
    static Form message(Layout... parts) {
        Layout layout = Layout.of(parts);
        return in -> layout.read(in).toBytes();
    }
}
