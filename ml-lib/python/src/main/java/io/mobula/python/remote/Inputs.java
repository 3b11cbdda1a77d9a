package io.mobula.python.remote;

import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pickled arguments of a call, followed by the refs whose values complete them. They form a tree of bodies, because a
 * ref is a dependency only if a body holds it directly.
 */
record Inputs(Object first, @Nullable Inputs rest) implements Task<List<Pickled>> {
    static Inputs of(List<?> values) {
        if (values.size() == 1) return new Inputs(values.getFirst(), null);
        int half = values.size() / 2;
        return new Inputs(
                half == 1 ? values.getFirst() : of(values.subList(0, half)), of(values.subList(half, values.size())));
    }

    @Override
    public List<Pickled> call() {
        var values = new ArrayList<Pickled>(2);
        addTo(values);
        return values;
    }

    private void addTo(List<Pickled> values) {
        if (first instanceof Inputs inner) inner.addTo(values);
        else values.add((Pickled) (first instanceof ObjectRef<?> ref ? ref.get() : first));
        if (rest != null) rest.addTo(values);
    }
}
