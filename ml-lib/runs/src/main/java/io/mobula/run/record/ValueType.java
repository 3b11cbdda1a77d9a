package io.mobula.run.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;
import io.mobula.api.spi.WireType;
import io.mobula.api.spi.WireWriter;
import java.lang.reflect.Method;
import java.time.ZoneId;
import java.util.List;

/** How one value is written after the tag of its field. For each type, bytes that are all zero mean its default. */
sealed interface ValueType permits ValueType.Scalar, ValueType.Constants, ValueType.Replaced, MessageType {
    int wireType();

    void write(Object value, WireWriter out);

    Object read(WireReader in);

    enum Scalar implements ValueType {
        BOOL,
        INT32,
        INT64,
        DOUBLE,
        STRING,
        BYTES,
        ZONE,
        PACKED_INT64,
        PACKED_DOUBLE;

        @Override
        public int wireType() {
            return switch (this) {
                case BOOL, INT32, INT64 -> WireType.VARINT;
                case DOUBLE -> WireType.EIGHT_BYTES;
                case STRING, BYTES, ZONE, PACKED_INT64, PACKED_DOUBLE -> WireType.WITH_LENGTH;
            };
        }

        @Override
        public void write(Object value, WireWriter out) {
            switch (this) {
                case BOOL -> out.varint((Boolean) value ? 1 : 0);
                case INT32, INT64 -> out.varint(((Number) value).longValue());
                case DOUBLE -> out.eightBytes(Double.doubleToRawLongBits((Double) value));
                case STRING, ZONE -> out.withLength(value.toString().getBytes(UTF_8));
                case BYTES -> out.withLength((byte[]) value);
                case PACKED_INT64 -> PackedNumbers.write((long[]) value, out);
                case PACKED_DOUBLE -> PackedNumbers.write((double[]) value, out);
            }
        }

        @Override
        public Object read(WireReader in) {
            return switch (this) {
                case BOOL -> in.varint() != 0;
                case INT32 -> in.smallVarint();
                case INT64 -> in.varint();
                case DOUBLE -> Double.longBitsToDouble(in.eightBytes());
                case STRING -> in.text();
                case BYTES -> in.withLength();
                case ZONE -> zone(in.text());
                case PACKED_INT64 -> PackedNumbers.readLongs(in);
                case PACKED_DOUBLE -> PackedNumbers.readDoubles(in);
            };
        }

        private static ZoneId zone(String id) {
            return ZoneId.of(id.isEmpty() ? "Z" : id);
        }
    }

    /** An enum, whose constants are numbered by their order. */
    record Constants(Class<?> type, List<?> all) implements ValueType {
        @Override
        public int wireType() {
            return WireType.VARINT;
        }

        @Override
        @SuppressWarnings("EnumOrdinal") // the order is part of the schema, and tested
        public void write(Object value, WireWriter out) {
            out.varint(((Enum<?>) value).ordinal());
        }

        @Override
        public Object read(WireReader in) {
            int number = in.smallVarint();
            if (number < 0 || number >= all.size())
                throw new UnreadableRecord("it has the unknown constant " + number + " of " + type.getSimpleName());
            return all.get(number);
        }
    }

    /** A value that is stored as its {@link StandIn}, which the static method {@code of} makes. */
    record Replaced(ValueType standIn, Method of) implements ValueType {
        @Override
        public int wireType() {
            return standIn.wireType();
        }

        @Override
        public void write(Object value, WireWriter out) {
            try {
                standIn.write(of.invoke(null, value), out);
            } catch (ReflectiveOperationException failure) {
                throw Schemas.unchecked(failure);
            }
        }

        @Override
        public Object read(WireReader in) {
            return ((StandIn<?>) standIn.read(in)).original();
        }
    }
}
