package io.mobula.session;

import io.mobula.api.ObjectRef;
import io.mobula.api.Ref;
import io.mobula.api.spi.Body;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The refs that a body waits for, each once: captured refs, and refs named with {@code after}. */
final class Dependencies implements Consumer<Ref<?>> {
    /** The refs found so far; null if there are none, as for most bodies. */
    private @Nullable LinkedHashSet<CellRef<?>> found;

    private final JobRuntime runtime;

    private Dependencies(JobRuntime runtime) {
        this.runtime = runtime;
    }

    /** @param runtime the job runtime of the session that submits the body */
    static List<CellRef<?>> of(Body body, List<ObjectRef<?>> after, JobRuntime runtime) {
        var dependencies = new Dependencies(runtime);
        body.dependencies(dependencies);
        if (!after.isEmpty()) after.forEach(dependencies);
        return dependencies.found == null ? List.of() : List.copyOf(dependencies.found);
    }

    @Override
    public void accept(Ref<?> ref) {
        if (!(ref instanceof CellRef<?> known)) {
            throw new IllegalArgumentException(
                    ref + " is not a ref of this runtime; it may belong to a workflow that is still being defined");
        }
        known.checkBelongsTo(runtime);
        known.checkOpen();
        if (found == null) found = new LinkedHashSet<>();
        found.add(known);
    }
}
