package io.mobula.wire.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.mobula.api.spi.ProjectName;
import io.mobula.core.id.ProcessId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/** The forms of numbers, texts, bytes, times and ids. Times travel as whole milliseconds. */
enum PlainForm implements Form {
    BOOLEAN(boolean.class, Boolean.class),
    INT(int.class, Integer.class),
    LONG(long.class, Long.class),
    OPTIONAL_LONG(OptionalLong.class),
    DOUBLE(double.class, Double.class),
    TEXT(String.class),
    BYTES(ByteString.class),
    BYTE_ARRAY(byte[].class),
    DURATION(Duration.class),
    INSTANT(Instant.class),
    ID(UUID.class),
    PROJECT(ProjectName.class),
    PROCESS(ProcessId.class);

    @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
    final List<Class<?>> types;

    PlainForm(Class<?>... types) {
        this.types = List.of(types);
    }

    @Override
    public void write(Object value, CodedOutputStream out) throws IOException {
        switch (this) {
            case BOOLEAN -> out.writeBoolNoTag((Boolean) value);
            case INT -> out.writeInt32NoTag((Integer) value);
            case LONG -> out.writeInt64NoTag((Long) value);
            case OPTIONAL_LONG -> {
                var number = (OptionalLong) value;
                out.writeBoolNoTag(number.isPresent());
                if (number.isPresent()) out.writeInt64NoTag(number.getAsLong());
            }
            case DOUBLE -> out.writeDoubleNoTag((Double) value);
            case TEXT -> out.writeStringNoTag((String) value);
            case BYTES -> out.writeBytesNoTag((ByteString) value);
            case BYTE_ARRAY -> out.writeByteArrayNoTag((byte[]) value);
            case DURATION -> out.writeInt64NoTag(((Duration) value).toMillis());
            case INSTANT -> out.writeInt64NoTag(((Instant) value).toEpochMilli());
            case ID -> {
                out.writeFixed64NoTag(((UUID) value).getMostSignificantBits());
                out.writeFixed64NoTag(((UUID) value).getLeastSignificantBits());
            }
            case PROJECT -> out.writeStringNoTag(((ProjectName) value).text());
            case PROCESS -> writeProcess((ProcessId) value, out);
        }
    }

    @Override
    public Object read(CodedInputStream in, int depth) throws IOException {
        return switch (this) {
            case BOOLEAN -> in.readBool();
            case INT -> in.readInt32();
            case LONG -> in.readInt64();
            case OPTIONAL_LONG -> in.readBool() ? OptionalLong.of(in.readInt64()) : OptionalLong.empty();
            case DOUBLE -> in.readDouble();
            case TEXT -> in.readStringRequireUtf8();
            case BYTES -> in.readBytes();
            case BYTE_ARRAY -> in.readByteArray();
            case DURATION -> Duration.ofMillis(in.readInt64());
            case INSTANT -> Instant.ofEpochMilli(in.readInt64());
            case ID -> new UUID(in.readFixed64(), in.readFixed64());
            case PROJECT -> new ProjectName(in.readStringRequireUtf8());
            case PROCESS -> readProcess(in);
        };
    }

    /** A driver has only a number. The lowest bit says whether a node's further numbers follow. */
    private static void writeProcess(ProcessId process, CodedOutputStream out) throws IOException {
        out.writeInt64NoTag(2L * process.number() + (process.isNode() ? 1 : 0));
        if (!process.isNode()) return;
        out.writeInt32NoTag(process.executor());
        out.writeInt32NoTag(process.incarnation());
    }

    private static ProcessId readProcess(CodedInputStream in) throws IOException {
        long first = in.readInt64();
        int number = (int) (first >> 1);
        return first % 2 == 0
                ? ProcessId.driver(number)
                : new ProcessId(ProcessId.Kind.NODE, number, in.readInt32(), in.readInt32());
    }
}
