package io.mobula.workflow.file.body;

import io.mobula.api.Action;
import io.mobula.api.Outcome;
import io.mobula.api.error.TaskCancelledException;
import io.mobula.run.exec.NamedSource;
import io.mobula.workflow.Out;
import io.mobula.workflow.file.expression.MissingValueException;
import io.mobula.workflow.file.expression.PartitionSources;
import io.mobula.workflow.file.expression.Sources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Any number of named results that a body depends on. The engine finds dependencies in bodies within a body, but not in
 * collections, so this is a balanced tree of bodies that are never run.
 */
public record Captured(
        String name,
        @Nullable Out<?> out,
        @Nullable Captured left,
        @Nullable Captured right) implements Action, NamedSource {
    public static Captured of(List<String> names, Function<String, Out<?>> outs) {
        if (names.isEmpty()) return new Captured("", null, null, null);
        int middle = names.size() / 2;
        return new Captured(
                names.get(middle),
                outs.apply(names.get(middle)),
                subtree(names.subList(0, middle), outs),
                subtree(names.subList(middle + 1, names.size()), outs));
    }

    private static @Nullable Captured subtree(List<String> names, Function<String, Out<?>> outs) {
        return names.isEmpty() ? null : of(names, outs);
    }

    @Override
    public void run() {}

    private void collect(Map<String, Out<?>> all) {
        if (out != null) all.put(name, out);
        if (left != null) left.collect(all);
        if (right != null) right.collect(all);
    }

    /** Works only inside a running body. */
    Sources sources() {
        var all = new HashMap<String, Out<?>>();
        collect(all);
        return new Sources() {
            @Override
            public @Nullable Object read(String source) {
                if (PartitionSources.contains(source)) return PartitionSources.read(source);
                End end = end(source);
                if (end == End.SUCCEEDED)
                    return present(Objects.requireNonNull(all.get(source)).get());
                throw new MissingValueException(
                        source + " has no result, because it " + (end == End.FAILED ? "has failed" : "was skipped"));
            }

            @Override
            public End end(String source) {
                if (!(Objects.requireNonNull(all.get(source)).outcome() instanceof Outcome.Failure<?> failure))
                    return End.SUCCEEDED;
                return failure.error() instanceof TaskCancelledException ? End.SKIPPED : End.FAILED;
            }
        };
    }

    /** A wait for a signal with a time limit gives an {@code Optional}, which a file sees as its contents or null. */
    static @Nullable Object present(@Nullable Object result) {
        return result instanceof Optional<?> optional ? optional.orElse(null) : result;
    }
}
