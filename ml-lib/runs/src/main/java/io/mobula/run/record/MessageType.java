package io.mobula.run.record;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;
import io.mobula.api.spi.WireType;
import io.mobula.api.spi.WireWriter;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A value that consists of numbered fields. Thread safety: any thread. */
abstract sealed class MessageType implements ValueType {
    private volatile @Nullable List<FieldType> fields;

    /** Called at the first use, so that a type can contain itself and unused types cost nothing. */
    abstract List<FieldType> findFields();

    abstract void writeFields(Object message, WireWriter out);

    /** @param found the values for each of the {@link #fields}; null where the bytes have none */
    abstract Object build(List<@Nullable List<Object>> found);

    final List<FieldType> fields() {
        List<FieldType> known = fields;
        if (known == null) {
            known = findFields();
            fields = known;
        }
        return known;
    }

    @Override
    public final int wireType() {
        return WireType.WITH_LENGTH;
    }

    @Override
    public final void write(Object message, WireWriter out) {
        int start = out.beginMessage();
        writeFields(message, out);
        out.endMessage(start);
    }

    @Override
    public final Object read(WireReader in) {
        return readFields(in.message());
    }

    final Object readFields(WireReader in) {
        List<FieldType> all = fields();
        var found = new ArrayList<@Nullable List<Object>>(all.size());
        for (int i = 0; i < all.size(); i++) found.add(null);
        while (in.hasMore()) {
            int tag = in.smallVarint();
            int index = indexOf(all, WireType.fieldOf(tag));
            if (index < 0) {
                in.skip(WireType.of(tag));
                continue;
            }
            List<Object> values = found.get(index);
            if (values == null) {
                values = new ArrayList<>(1);
                found.set(index, values);
            }
            values.add(all.get(index).readOne(tag, in));
        }
        return build(found);
    }

    private static int indexOf(List<FieldType> fields, int number) {
        for (int i = 0; i < fields.size(); i++) if (fields.get(i).number() == number) return i;
        return -1;
    }

    /** A Java record, with a field for each component. */
    static final class OfRecord extends MessageType {
        final Class<?> type;
        private volatile @Nullable RecordAccess access;

        OfRecord(Class<?> type) {
            this.type = type;
        }

        /** Made at the first use, because a program uses few of the variants of a sealed interface. */
        private RecordAccess access() {
            RecordAccess known = access;
            if (known == null) {
                known = new RecordAccess(type);
                access = known;
            }
            return known;
        }

        @Override
        List<FieldType> findFields() {
            var fields = new ArrayList<FieldType>();
            for (RecordComponent component : access().components) fields.add(Schemas.field(component));
            return Schemas.withDistinctNumbers(type, fields);
        }

        @Override
        void writeFields(Object message, WireWriter out) {
            List<FieldType> fields = fields();
            RecordAccess record = access();
            for (int i = 0; i < fields.size(); i++) fields.get(i).write(record.component(message, i), out);
        }

        @Override
        Object build(List<@Nullable List<Object>> found) {
            List<FieldType> fields = fields();
            var components = new Object[fields.size()];
            for (int i = 0; i < components.length; i++)
                components[i] = fields.get(i).gather(found.get(i));
            return access().make(components);
        }
    }

    /** A sealed interface, with a field for each variant. Exactly one is written, as in Protobuf's {@code oneof}. */
    static final class OfVariants extends MessageType {
        final Class<?> type;
        private final Class<?>[] variants;

        OfVariants(Class<?> type) {
            this.type = type;
            this.variants = type.getPermittedSubclasses();
        }

        @Override
        List<FieldType> findFields() {
            var fields = new ArrayList<FieldType>();
            for (Class<?> variant : variants) fields.add(Schemas.variant(variant));
            return Schemas.withDistinctNumbers(type, fields);
        }

        @Override
        void writeFields(Object message, WireWriter out) {
            int index = 0;
            while (!variants[index].isInstance(message)) index++;
            fields().get(index).writeOne(message, out);
        }

        @Override
        Object build(List<@Nullable List<Object>> found) {
            for (List<Object> values : found) if (values != null) return values.getLast();
            throw new UnreadableRecord("it has an unknown kind of " + type.getSimpleName());
        }
    }

    /** An entry of a map. */
    static final class OfEntry extends MessageType {
        private final FieldType key;
        private final FieldType value;

        OfEntry(FieldType key, FieldType value) {
            this.key = key;
            this.value = value;
        }

        @Override
        List<FieldType> findFields() {
            return List.of(key, value);
        }

        @Override
        void writeFields(Object message, WireWriter out) {
            var entry = (Map.Entry<?, ?>) message;
            key.write(entry.getKey(), out);
            value.write(entry.getValue(), out);
        }

        @Override
        Object build(List<@Nullable List<Object>> found) {
            return Map.entry(key.gather(found.getFirst()), value.gather(found.getLast()));
        }
    }
}
