package io.mobula.python.remote;

import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.spi.Providers;
import io.mobula.python.values.Held;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pickled arguments of a call, followed by the refs whose values complete them. They form a tree of bodies, because a
 * ref is a dependency only if a body holds it directly.
 */
record Inputs(Object first, @Nullable Inputs rest) implements Task<List<Pickled>> {
    static Inputs of(Pickled arguments, List<?> dependencies) {
        if (dependencies.isEmpty()) return new Inputs(arguments, null);
        var values = new ArrayList<Object>(List.of(arguments));
        for (Object ref : dependencies) values.add(Held.usable(ref));
        return of(values);
    }

    private static Inputs of(List<?> values) {
        if (values.size() == 1) return new Inputs(values.getFirst(), null);
        int half = values.size() / 2;
        return new Inputs(
                half == 1 ? values.getFirst() : of(values.subList(0, half)), of(values.subList(half, values.size())));
    }

    @Override
    public List<Pickled> call() {
        var values = new ArrayList<Pickled>(2);
        for (Object part : parts()) values.add((Pickled) (part instanceof ObjectRef<?> ref ? ref.get() : part));
        return values;
    }

    /** Like {@link #call}, for a body that nothing will use again. */
    List<Pickled> take() {
        List<Pickled> values = call();
        if (values.size() > 1) refs().forEach(Providers.get()::release);
        return values;
    }

    List<ObjectRef<?>> refs() {
        return parts().stream().skip(1).<ObjectRef<?>>map(ObjectRef.class::cast).toList();
    }

    private List<Object> parts() {
        if (rest == null) return List.of(first);
        var parts = new ArrayList<>(first instanceof Inputs inner ? inner.parts() : List.of(first));
        parts.addAll(rest.parts());
        return parts;
    }
}
