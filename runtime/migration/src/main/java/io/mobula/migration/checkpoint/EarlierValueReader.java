package io.mobula.migration.checkpoint;

import io.mobula.api.spi.ProgramSerialization;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one value that an earlier release has written. Lengths are checked against the bytes that are left before
 * anything is allocated for them.
 */
public final class EarlierValueReader {
    private static final int MAX_DEPTH = 500;

    private final ClassLoader loader;
    private final DataInputStream in;
    private int depth;

    public EarlierValueReader(ClassLoader loader, byte[] bytes) {
        this.loader = loader;
        this.in = new DataInputStream(new ByteArrayInputStream(bytes));
    }

    public @Nullable Object read() throws IOException {
        if (++depth > MAX_DEPTH) throw new IOException("it is nested deeper than " + MAX_DEPTH);
        Tag tag = tag();
        Object value = switch (tag) {
            case NULL -> null;
            case STRING -> text();
            case BOOLEAN -> in.readBoolean();
            case BYTE -> in.readByte();
            case SHORT -> in.readShort();
            case CHAR -> in.readChar();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case ENUM -> constant();
            case RECORD -> record();
            case BOOLEANS -> booleans();
            case BYTES, SHORTS, CHARS, INTS, LONGS, FLOATS, DOUBLES -> block(tag.element());
            case OBJECTS -> objects();
            case LIST -> list();
            case SET -> new LinkedHashSet<>(list());
            case MAP -> map();
            case EMPTY -> Optional.empty();
            case PRESENT -> Optional.of(present());
            case SERIALIZED -> ProgramSerialization.read(in.readNBytes(length(1)), loader);
            case CONTAINER -> container();
        };
        depth--;
        return value;
    }

    private Tag tag() throws IOException {
        int ordinal = in.readUnsignedByte();
        Tag[] tags = Tag.values();
        if (ordinal >= tags.length) throw new IOException("tag " + ordinal + " is unknown to this version");
        return tags[ordinal];
    }

    /** Reads a number of elements, and checks that at least {@code width} bytes are left for each. */
    private int length(int width) throws IOException {
        int length = in.readInt();
        if (length < 0 || (long) length * width > in.available()) throw new EOFException("it ends within a value");
        return length;
    }

    private String text() throws IOException {
        return new String(in.readNBytes(length(1)), StandardCharsets.UTF_8);
    }

    private Class<?> type() throws IOException {
        String name = text();
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            throw new IOException("its class " + name + " is not in this program", e);
        }
    }

    private Object constant() throws IOException {
        Class<?> type = type();
        String name = text();
        Object[] constants = type.getEnumConstants();
        if (constants == null) throw new IOException(type.getName() + " is no longer an enum");
        return Arrays.stream(constants)
                .filter(constant -> ((Enum<?>) constant).name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException(type.getName() + " has no constant " + name + " any more"));
    }

    private Object record() throws IOException {
        Class<?> type = type();
        if (!type.isRecord()) throw new IOException(type.getName() + " is no longer a record");
        int count = length(1);
        Map<String, @Nullable Object> values = new HashMap<>();
        for (int i = 0; i < count; i++) values.put(text(), read());
        var known = new ArrayList<RecordComponent>();
        var arguments = new ArrayList<@Nullable Object>();
        String added = "";
        for (RecordComponent component : type.getRecordComponents()) {
            if (values.containsKey(component.getName())) {
                known.add(component);
                arguments.add(values.remove(component.getName()));
            } else if (added.isEmpty()) {
                added = component.getName();
            }
        }
        Class<?>[] types = known.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            return make(type.getDeclaredConstructor(types), values.keySet(), arguments);
        } catch (NoSuchMethodException e) {
            throw new IOException(
                    "it was written before " + type.getName() + " had a component " + added
                            + ", and no constructor takes the earlier ones in their order",
                    e);
        }
    }

    /** @param removed stored components that the record no longer has */
    private static Object make(Constructor<?> constructor, Set<String> removed, List<@Nullable Object> arguments)
            throws IOException {
        String type = constructor.getDeclaringClass().getName();
        if (!removed.isEmpty()) throw new IOException(type + " has no component " + removed + " any more");
        try {
            constructor.setAccessible(true);
            return constructor.newInstance(arguments.toArray());
        } catch (InvocationTargetException e) {
            throw new IOException("the constructor of " + type + " refuses it: " + e.getCause(), e);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IOException("a component of " + type + " has another type now: " + e.getMessage(), e);
        }
    }

    private List<@Nullable Object> list() throws IOException {
        int length = length(1);
        List<@Nullable Object> list = new ArrayList<>(length);
        for (int i = 0; i < length; i++) list.add(read());
        return list;
    }

    private Map<@Nullable Object, @Nullable Object> map() throws IOException {
        int length = length(2);
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < length; i++) map.put(read(), read());
        return map;
    }

    private Object container() throws IOException {
        Class<?> type = type();
        Object order = read();
        return JdkCollections.make(type, order, Map.class.isAssignableFrom(type) ? map() : list());
    }

    private Object present() throws IOException {
        Object value = read();
        if (value == null) throw new IOException("it has an Optional that contains null");
        return value;
    }

    private Object objects() throws IOException {
        Class<?> component = type();
        int length = length(1);
        Object array = Array.newInstance(component, length);
        try {
            for (int i = 0; i < length; i++) Array.set(array, i, read());
        } catch (IllegalArgumentException e) {
            throw new IOException("an array of " + component.getName() + " has an element of another type", e);
        }
        return array;
    }

    private Object block(ValueLayout element) throws IOException {
        int width = (int) element.byteSize();
        int length = length(width);
        Object array = Array.newInstance(element.carrier(), length);
        MemorySegment.copy(MemorySegment.ofArray(in.readNBytes(length * width)), element, 0, array, 0, length);
        return array;
    }

    private boolean[] booleans() throws IOException {
        var values = new boolean[length(1)];
        for (int i = 0; i < values.length; i++) values[i] = in.readBoolean();
        return values;
    }
}
