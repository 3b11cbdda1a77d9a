package io.mobula.wire.message;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Converts a message to bytes and back, by its declared type. The bytes have no names and no field numbers, so both sides
 * need the same version (ADR 40). Never store them.
 *
 * <ul>
 *   <li>A record is its components, in their order.
 *   <li>An enum is the number of its constant. A sealed type is the number of its record, and that record.
 *   <li>An {@code Optional}, {@code List}, {@code Set} or {@code Map} is its size, and its contents.
 *   <li>{@link PlainForm} lists the other types. Any further type needs a {@link Conversion}.
 * </ul>
 *
 * <p>The bytes name no class, so a peer can only make values of the declared types. Thread safety: any thread.
 */
public final class RecordFormat {
    /** The most records within each other, so that no message overflows the reader's stack. */
    public static final int MAX_DEPTH = 100;

    private static final int BUFFER_BYTES = 256;

    private final Function<Class<?>, Optional<Conversion<?, ?>>> conversions;
    private final DirectAccess direct;
    private final Map<Type, Form> forms = new ConcurrentHashMap<>();

    /** @param conversions asked when a type first occurs, so that a program loads only the conversions that it uses */
    public RecordFormat(Function<Class<?>, Optional<Conversion<?, ?>>> conversions, DirectAccess direct) {
        this.direct = direct;
        this.conversions = conversions;
    }

    public <T> byte[] encode(T message, Class<T> type) {
        var bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);
        try {
            formOf(type).write(message, out);
            out.flush();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    /** @throws InvalidProtocolBufferException if the bytes are not exactly one valid message of this type */
    public <T> T decode(byte[] bytes, Class<T> type) throws InvalidProtocolBufferException {
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        try {
            Object message = formOf(type).read(in, 0);
            if (!in.isAtEnd()) throw new IOException("further bytes follow the message");
            return type.cast(message);
        } catch (IOException | IllegalArgumentException invalid) {
            throw new InvalidProtocolBufferException(invalid);
        }
    }

    Form formOf(Type type) {
        Form form = forms.get(type);
        if (form == null) {
            form = type instanceof ParameterizedType generic ? containerForm(generic) : classForm((Class<?>) type);
            forms.put(type, form);
        }
        return form;
    }

    private Form classForm(Class<?> type) {
        for (PlainForm plain : PlainForm.values()) if (plain.types.contains(type)) return plain;
        Optional<Conversion<?, ?>> own = conversions.apply(type);
        if (own.isPresent())
            return new ConvertedForm(own.get(), formOf(own.get().sent()));
        if (type.isRecord()) return new RecordForm(type, this, direct);
        if (type.isEnum()) return new EnumForm(List.of(type.getEnumConstants()));
        if (type.isSealed()) return new SealedForm(List.copyOf(recordsOf(type).values()), this);
        throw new IllegalStateException(type + " needs a conversion");
    }

    private Form containerForm(ParameterizedType type) {
        Type container = type.getRawType();
        Form first = formOf(type.getActualTypeArguments()[0]);
        if (container == Optional.class) return new OptionalForm(first);
        if (container == List.class || container == Set.class) return new CollectionForm(first, container == Set.class);
        if (container == Map.class) return new MapForm(first, formOf(type.getActualTypeArguments()[1]));
        throw new IllegalStateException("A record with a " + type + " needs a conversion");
    }

    /** Sorted by name, because the JVM promises no order of permitted classes. */
    private static Map<String, Class<?>> recordsOf(Class<?> sealed) {
        var records = new TreeMap<String, Class<?>>();
        for (Class<?> permitted : sealed.getPermittedSubclasses()) {
            if (permitted.isSealed()) records.putAll(recordsOf(permitted));
            else records.put(permitted.getName(), permitted);
        }
        return records;
    }

    private static <T> T readChoice(List<T> choices, CodedInputStream in) throws IOException {
        int number = in.readUInt32();
        if (number < 0 || number >= choices.size())
            throw new IOException("number " + number + " is not one of the " + choices.size() + " known values");
        return choices.get(number);
    }

    private record ConvertedForm(Conversion<?, ?> conversion, Form sent) implements Form {
        @Override
        public void write(Object value, CodedOutputStream out) throws IOException {
            sent.write(conversion.encode(value), out);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return conversion.decode(sent.read(in, depth));
        }
    }

    private record EnumForm(List<?> constants) implements Form {
        @Override
        public void write(Object value, CodedOutputStream out) throws IOException {
            out.writeUInt32NoTag(constants.indexOf(value));
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return readChoice(constants, in);
        }
    }

    private record SealedForm(List<Class<?>> records, RecordFormat format) implements Form {
        @Override
        public void write(Object value, CodedOutputStream out) throws IOException {
            out.writeUInt32NoTag(records.indexOf(value.getClass()));
            format.formOf(value.getClass()).write(value, out);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return format.formOf(readChoice(records, in)).read(in, depth);
        }
    }

    private record OptionalForm(Form content) implements Form {
        @Override
        public void write(Object value, CodedOutputStream out) throws IOException {
            var optional = (Optional<?>) value;
            out.writeBoolNoTag(optional.isPresent());
            if (optional.isPresent()) content.write(optional.get(), out);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return in.readBool() ? Optional.of(content.read(in, depth)) : Optional.empty();
        }
    }

    /** Like {@link MapForm}, it takes memory for the elements that arrive, and not for the size that a peer claims. */
    private record CollectionForm(Form element, boolean isSet) implements Form {
        @Override
        public void write(Object value, CodedOutputStream out) throws IOException {
            var all = (Collection<?>) value;
            out.writeUInt32NoTag(all.size());
            for (Object each : all) element.write(each, out);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            var all = new ArrayList<Object>();
            for (int left = in.readUInt32(); left != 0; left--) all.add(element.read(in, depth));
            return isSet ? new LinkedHashSet<>(all) : List.copyOf(all);
        }
    }

    private record MapForm(Form keys, Form values) implements Form {
        @Override
        public void write(Object value, CodedOutputStream out) throws IOException {
            var map = (Map<?, ?>) value;
            out.writeUInt32NoTag(map.size());
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                keys.write(entry.getKey(), out);
                values.write(entry.getValue(), out);
            }
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            var map = new LinkedHashMap<Object, Object>();
            for (int left = in.readUInt32(); left != 0; left--) map.put(keys.read(in, depth), values.read(in, depth));
            return map;
        }
    }
}
