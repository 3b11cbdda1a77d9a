package io.mobula.api.spi;

/** The ways in which Protobuf frames a field. They let a reader skip a field without knowing its type. */
public final class WireType {
    public static final int VARINT = 0;
    public static final int EIGHT_BYTES = 1;
    public static final int WITH_LENGTH = 2;
    public static final int FOUR_BYTES = 5;

    /** A tag has the wire type in this many low bits, and the number of the field above them. */
    static final int BITS = 3;

    private WireType() {}

    public static int of(int tag) {
        return tag & ((1 << BITS) - 1);
    }

    public static int fieldOf(int tag) {
        return tag >>> BITS;
    }
}
