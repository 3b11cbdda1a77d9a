package io.mobula.api.spi;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.util.Objects;

/** Java serialization that accepts only classes of {@code java.base} and of one program's class loader. */
public final class ProgramSerialization {
    private ProgramSerialization() {}

    public static byte[] write(Object value, ClassLoader program) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var objects = new FilteredOutput(bytes, program)) {
            objects.writeObject(value);
        }
        return bytes.toByteArray();
    }

    public static Object read(byte[] bytes, ClassLoader program) throws IOException {
        try (var objects = new FilteredInput(bytes, program)) {
            return objects.readObject();
        } catch (ClassNotFoundException e) {
            throw new IOException("its class " + e.getMessage() + " is not in this program", e);
        }
    }

    /** Whether Java serialization may create objects of this class. */
    private static boolean isAllowed(Class<?> type, ClassLoader loader) {
        Class<?> element = type;
        while (element.isArray()) element = element.getComponentType();
        return element.isPrimitive()
                || element.getModule() == Object.class.getModule()
                || (element.getClassLoader() != null
                        && Objects.equals(
                                LastingLoader.resolve(element.getClassLoader()), LastingLoader.resolve(loader)));
    }

    /** Deserializes only classes of the user's class loader and of {@code java.base}. */
    private static final class FilteredInput extends ObjectInputStream {
        private final ClassLoader loader;

        FilteredInput(byte[] bytes, ClassLoader loader) throws IOException {
            super(new ByteArrayInputStream(bytes));
            this.loader = loader;
            setObjectInputFilter(this::check);
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
            try {
                return Class.forName(description.getName(), false, loader);
            } catch (ClassNotFoundException e) {
                return super.resolveClass(description);
            }
        }

        private ObjectInputFilter.Status check(ObjectInputFilter.FilterInfo info) {
            Class<?> type = info.serialClass();
            if (type == null) return ObjectInputFilter.Status.UNDECIDED;
            return isAllowed(type, loader) ? ObjectInputFilter.Status.ALLOWED : ObjectInputFilter.Status.REJECTED;
        }
    }

    /**
     * Refuses classes that a reader would refuse, so that the error comes when writing and not when
     * reading.
     */
    private static final class FilteredOutput extends ObjectOutputStream {
        private final ClassLoader loader;

        FilteredOutput(OutputStream out, ClassLoader loader) throws IOException {
            super(out);
            this.loader = loader;
        }

        @Override
        protected void annotateClass(Class<?> type) throws IOException {
            if (isAllowed(type, loader)) return;
            throw new IOException("a " + type.getName()
                    + " in it belongs neither to java.base nor to the program, so it could not be deserialized");
        }
    }
}
