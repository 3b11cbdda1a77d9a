package io.mobula.session.statics;

import io.mobula.api.spi.StaticState;
import io.mobula.wire.value.ValueCodec;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Finds the value that a static has in a new process, by loading the program's classes a second time. */
record InitialValues(ClassLoader program, OwnClasses own) {
    /** The initialiser has failed when it ran again, or its value cannot be read. */
    static final class Incomparable extends Exception {
        private static final long serialVersionUID = 1;

        Incomparable(Throwable failure) {
            super(failure instanceof ExceptionInInitializerError ? failure.getCause() : failure);
        }
    }

    interface Comparison {
        boolean differsFrom(@Nullable Object initial, ValueCodec ofItsClasses);
    }

    /**
     * An initialiser may also open files or start threads, so first only the field's own statements run. The whole
     * initialiser must confirm a difference or a failure, because other classes may have read the fields left out.
     */
    boolean differs(Place place, Comparison present) throws Incomparable {
        return mayDiffer(place, present) && differs(place, present, (_, file) -> file);
    }

    private boolean mayDiffer(Place place, Comparison present) {
        String[] names = place.path().split("/", -1);
        try {
            return differs(
                    place,
                    present,
                    (name, file) ->
                            name.equals(names[0]) ? StaticState.initialisingOnly(names[1], file, program) : file);
        } catch (Incomparable failed) {
            return true;
        }
    }

    private boolean differs(Place place, Comparison present, BiFunction<String, byte[], byte[]> edit)
            throws Incomparable {
        var again = new SecondLoader(edit);
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(again);
        try {
            return Place.of(place.path(), again)
                    .map(initial -> present.differsFrom(initial.get(), new ValueCodec(again)))
                    .orElse(true);
        } catch (LinkageError | RuntimeException failed) {
            throw new Incomparable(failed);
        } finally {
            Thread.currentThread().setContextClassLoader(context);
        }
    }

    private final class SecondLoader extends ClassLoader {
        private final BiFunction<String, byte[], byte[]> edit;

        SecondLoader(BiFunction<String, byte[], byte[]> edit) {
            super("initial values", program);
            this.edit = edit;
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) return loaded;
            Class<?> original = program.loadClass(name);
            if (!own.contains(OwnClasses.internalName(original))) return original;
            try (InputStream in = program.getResourceAsStream(OwnClasses.internalName(original) + ".class")) {
                if (in == null) return original;
                byte[] file = edit.apply(name, in.readAllBytes());
                return defineClass(name, file, 0, file.length, original.getProtectionDomain());
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }
    }
}
