package io.mobula.serve;

import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeReference;
import java.io.Serializable;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A function of the user's program (a factory or a route) stored as data: the name of its code and the values it captured. Each replica rebuilds the function from it.
 *
 * @param owner the class that contains the code
 * @param captured the captured values, as an unmodifiable list
 */
record Blueprint(String owner, String name, String descriptor, int kind, List<@Nullable Object> captured)
        implements CodeReference {
    /** Only the migration reads this stored record (ADR 101). */
    record Kept(@Nullable Object value) {}

    static Blueprint of(Serializable body) {
        Body taken = Body.of(body);
        BodyCode code = taken.code();
        return new Blueprint(
                code.owner(),
                code.name(),
                code.descriptor(),
                code.kind(),
                Collections.<@Nullable Object>unmodifiableList(
                        Arrays.<@Nullable Object>asList(taken.captured().clone())));
    }

    /** The refs among the captured values. */
    Stream<ObjectRef<?>> refs() {
        return captured.stream().filter(ObjectRef.class::isInstance).<ObjectRef<?>>map(ref ->
                (ObjectRef<?>) Objects.requireNonNull(ref));
    }

    /** Rebuilds the function in this process with the classes of this loader. */
    Body body(ClassLoader loader) {
        return Body.of(code(), captured.toArray(), loader);
    }

    @Override
    public BodyCode code() {
        return new BodyCode(owner, name, descriptor, kind);
    }
}
