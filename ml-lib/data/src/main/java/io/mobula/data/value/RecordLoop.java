package io.mobula.data.value;

import io.mobula.api.Fn;
import java.io.IOException;
import java.io.InputStream;
import java.lang.constant.ConstantDescs;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.Objects;

/**
 * Calls a method handle for each row of a batch. The JIT compiler inlines a handle into a loop only if it is a constant.
 * So each handle gets its own copy of the class {@link Template}, which holds the handle in a static field.
 */
interface RecordLoop {
    /**
     * The rows from {@code from} to before {@code to}, and the arrays for their results.
     *
     * @param references those of the {@code results} that hold objects
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Batch(Object[] columns, int from, int to, Object[] results, Object[][] references) {}

    /** Returns the number of rows that it has mapped. It ends early when their results have this many bytes. */
    int run(Fn<?, ?> function, Batch batch, long maxBytes) throws Throwable;

    /** @param step {@code (Object[] results, int position, Fn function, Object[] columns, int row) -> void} */
    static RecordLoop of(MethodHandle step) {
        String file = "/" + Template.class.getName().replace('.', '/') + ".class";
        try (InputStream code = Objects.requireNonNull(Template.class.getResourceAsStream(file), file)) {
            return MethodHandles.lookup()
                    .defineHiddenClassWithClassData(code.readAllBytes(), step, true)
                    .lookupClass()
                    .asSubclass(RecordLoop.class)
                    .getConstructor()
                    .newInstance();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("Could not copy the class " + file, e);
        }
    }

    /** Only its copies run. */
    final class Template implements RecordLoop {
        private static final MethodHandle STEP = step();

        private static MethodHandle step() {
            try {
                return MethodHandles.classData(MethodHandles.lookup(), ConstantDescs.DEFAULT_NAME, MethodHandle.class);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public int run(Fn<?, ?> function, Batch batch, long maxBytes) throws Throwable {
            Object[] columns = batch.columns();
            Object[] results = batch.results();
            Object[][] references = batch.references();
            int from = batch.from();
            int rows = batch.to() - from;
            long bytes = 0;
            for (int row = 0; row < rows; row++) {
                STEP.invokeExact(results, row, function, columns, from + row);
                for (Object[] column : references) bytes += Sizes.of(column[row]);
                if (bytes >= maxBytes) return row + 1;
            }
            return rows;
        }
    }
}
