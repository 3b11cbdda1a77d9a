package io.mobula.wire.value;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The fields with which objects of a class are written, and the bytes that tell a reader which fields those are. */
final class Shape {
    /** Stands in the place of the fingerprint if the {@link FieldList#fields} follow. */
    static final int LIST_FOLLOWS = Integer.MIN_VALUE;

    private final Class<?> type;
    private final FieldAccessor[] fields;
    private final int fingerprint;
    private final byte[] description;
    private @Nullable FieldList fieldList;

    private Shape(Class<?> type, List<FieldAccessor> fields, boolean namesFields) {
        this.type = type;
        this.fields = fields.toArray(new FieldAccessor[0]);
        fingerprint = fingerprint(fields);
        var sink = new ByteSink();
        sink.bytes(type.getName().getBytes(StandardCharsets.UTF_8));
        sink.i32(namesFields ? LIST_FOLLOWS : fingerprint);
        if (namesFields) sink.bytes(listed(fields).getBytes(StandardCharsets.UTF_8));
        description = sink.toBytes();
    }

    /** A shape that only a class with these fields recognises. */
    static Shape byFingerprint(Class<?> type, List<FieldAccessor> fields) {
        return new Shape(type, fields, false);
    }

    /** A shape that other versions of the class can read too. */
    static Shape byNames(Class<?> type, List<FieldAccessor> fields) {
        return new Shape(type, fields, true);
    }

    Class<?> type() {
        return type;
    }

    /** A hash of the fields' names and types, which detects bytes written by another version of the class. */
    static int fingerprint(List<FieldAccessor> fields) {
        var text = new StringBuilder();
        for (FieldAccessor field : fields) text.append(field.description());
        return text.toString().hashCode();
    }

    static String listed(List<FieldAccessor> fields) {
        return fields.stream().map(FieldAccessor::listed).collect(Collectors.joining("\n"));
    }

    int fingerprint() {
        return fingerprint;
    }

    /** Made at its first use, because few values need it. Threads that race make equal lists. */
    FieldList fieldList() {
        FieldList list = fieldList;
        if (list == null) {
            list = new FieldList(FieldList.key(type.getName(), fingerprint), listed(List.of(fields)));
            fieldList = list;
        }
        return list;
    }

    void write(Encoder out, Object value) {
        out.writeShape(this, description);
        for (FieldAccessor field : fields) field.write(out, value);
    }
}
