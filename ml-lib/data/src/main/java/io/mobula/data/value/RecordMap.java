package io.mobula.data.value;

import static java.lang.invoke.MethodHandles.collectArguments;
import static java.lang.invoke.MethodHandles.filterReturnValue;
import static java.lang.invoke.MethodType.methodType;

import io.mobula.api.Fn;
import io.mobula.data.TableException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Takes columns through a function from one record to another. One method handle builds a record, calls the function
 * and takes its result apart. So the JIT compiler sees all three steps, and often allocates neither record.
 *
 * <p>Thread safety: for one thread.
 */
public final class RecordMap {
    /** For each class of functions, by the two classes of records. A loop that is used again stays compiled. */
    private static final ClassValue<Map<List<Class<?>>, RecordLoop>> LOOPS = new ClassValue<>() {
        @Override
        protected Map<List<Class<?>>, RecordLoop> computeValue(Class<?> function) {
            return new ConcurrentHashMap<>();
        }
    };

    private final Fn<?, ?> function;
    private final RecordShape out;
    private final RecordLoop loop;

    /** The arrays of the last batch, if all are primitive. The next batch of the same size fills them again. */
    private @Nullable Results reusable;

    /** One array for each component of the results. The next batch may overwrite them. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Results(Object[] columns, int rows) {}

    public RecordMap(Class<?> in, Fn<?, ?> function, Class<?> out) {
        this.function = function;
        this.out = RecordShape.of(out);
        loop = LOOPS.get(function.getClass())
                .computeIfAbsent(List.of(in, out), _ -> RecordLoop.of(step(in, function.getClass(), out)));
    }

    private static MethodHandle step(Class<?> in, Class<?> function, Class<?> out) {
        try {
            var lookup = MethodHandles.lookup();
            // The cast to the function's own class lets the compiler inline it.
            MethodHandle apply = lookup.findVirtual(Fn.class, "apply", methodType(Object.class, Object.class))
                    .asType(methodType(Object.class, function, Object.class))
                    .asType(methodType(Object.class, Fn.class, Object.class));
            MethodHandle check = lookup.findStatic(
                            RecordMap.class, "checked", methodType(Object.class, Class.class, Object.class))
                    .bindTo(out);
            MethodHandle result = filterReturnValue(collectArguments(apply, 1, RecordShape.of(in).build), check);
            return collectArguments(RecordShape.of(out).scatter, 2, result);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Failure: {@code TABLE_BAD_VALUE} if a function's result is not a row of this type. */
    public static Object checked(Class<?> type, @Nullable Object row) {
        if (row != null && type.isInstance(row)) return row;
        throw new TableException(
                TableException.Code.TABLE_BAD_VALUE,
                "A row is " + (row == null ? "null" : "a " + row.getClass().getSimpleName()) + ", not a "
                        + type.getSimpleName() + ". To leave rows out, use filter or flatMap.");
    }

    /** Maps the rows from {@code from} to before {@code to}. It ends earlier when the results have this many bytes. */
    public Results apply(Object[] columns, int from, int to, long maxBytes) throws Exception {
        Object[] results =
                reusable != null && reusable.rows() == to - from ? reusable.columns() : out.newColumns(to - from);
        var references = new ArrayList<Object[]>();
        for (Object column : results) if (column instanceof Object[] objects) references.add(objects);
        if (references.isEmpty()) reusable = new Results(results, to - from);
        int count;
        try {
            count = loop.run(
                    function,
                    new RecordLoop.Batch(columns, from, to, results, references.toArray(new Object[0][])),
                    maxBytes);
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
        if (from + count < to)
            for (int i = 0; i < results.length; i++) results[i] = AnyArray.copy(results[i], 0, count);
        return new Results(results, count);
    }
}
