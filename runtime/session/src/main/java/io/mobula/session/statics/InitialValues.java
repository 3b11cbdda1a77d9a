package io.mobula.session.statics;

import io.mobula.api.spi.StaticState;
import io.mobula.system.LazyLogger;
import io.mobula.wire.value.ValueCodec;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Finds the value that a static has in a new process, by loading the program's classes a second time. */
record InitialValues(ClassLoader program, OwnClasses own) {
    private static final Logger LOG = LazyLogger.of(InitialValues.class);

    interface Comparison {
        boolean differsFrom(@Nullable Object initial, ValueCodec ofItsClasses);
    }

    /**
     * An initialiser may also open files or start threads, so first only the field's own statements run. The whole
     * initialiser must confirm a difference. False if neither can run twice.
     */
    boolean differs(Place place, Comparison present) {
        String[] names = place.path().split("/", -1);
        Optional<Boolean> differs = differs(
                place,
                present,
                (name, file) -> name.equals(names[0]) ? StaticState.initialisingOnly(names[1], file, program) : file);
        return differs.orElse(true)
                && differs(place, present, (_, file) -> file).or(() -> differs).orElse(false);
    }

    private Optional<Boolean> differs(Place place, Comparison present, BiFunction<String, byte[], byte[]> edit) {
        var again = new SecondLoader(edit);
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(again);
        try {
            return Place.of(place.path(), again)
                    .map(initial -> present.differsFrom(initial.get(), new ValueCodec(again)));
        } catch (LinkageError | RuntimeException failed) {
            LOG.debug("The initial value of {} could not be computed", place.title(), failed);
            return Optional.empty();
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
