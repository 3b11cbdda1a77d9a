package io.mobula.python;

import io.mobula.api.Ref;
import io.mobula.api.Task;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a call, as a chain of bodies. A ref is a dependency of a task only if a body holds it directly; in a
 * list it would be a plain value, and the task would start too early.
 */
record Arguments(@Nullable Object first, @Nullable Arguments rest) implements Task<List<@Nullable Object>> {
    /** Java passes a single null or {@code double[][]} as the array of all arguments; here it is one argument. */
    static List<@Nullable Object> listed(@Nullable Object @Nullable [] varargs) {
        boolean isOne = varargs == null || varargs.getClass() != Object[].class;
        return isOne ? Collections.singletonList(varargs) : Arrays.asList(varargs);
    }

    /** Null if there are none. */
    static @Nullable Arguments of(List<?> values) {
        Arguments chain = null;
        for (Object value : values.reversed()) chain = new Arguments(value, chain);
        return chain;
    }

    static List<@Nullable Object> values(@Nullable Arguments chain) {
        var values = new ArrayList<@Nullable Object>();
        for (Arguments link = chain; link != null; link = link.rest)
            values.add(link.first instanceof Ref<?> ref ? ref.get() : link.first);
        return values;
    }

    @Override
    public List<@Nullable Object> call() {
        return values(this);
    }
}
