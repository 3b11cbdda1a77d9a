package io.mobula.workflow;

import io.mobula.api.CheckReturnValue;
import io.mobula.run.asset.StoredSlice;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a graph that a run executes. The other steps are shown as skipped, and count as succeeded.
 *
 * {@snippet :
 * workflows.slice(Slice.upTo("shop.model").and(Slice.missing())).start(training, input);
 * }
 *
 * <p>A slice can cut through a block, but takes a map, a loop, a branch or an inner workflow as a whole. The checks of an
 * asset run whenever its step does.
 *
 * <p>If a step reads the result of a step outside the slice, it gets the result with which that step has made the newest
 * version of its assets. If there is none, that step runs too; with {@link #from}, the run fails before its first step.
 *
 * <p>Thread safety: immutable.
 */
@CheckReturnValue
public final class Slice {
    final StoredSlice stored;

    private Slice(StoredSlice stored) {
        this.stored = stored;
    }

    /** The step that produces the asset, and all steps before it. */
    public static Slice upTo(String asset) {
        return new Slice(new StoredSlice(List.of(asset), List.of(), List.of(), false));
    }

    /** The step with this path, and all steps after it. The assets that they get from earlier steps must exist. */
    public static Slice from(String step) {
        return new Slice(new StoredSlice(List.of(), List.of(step), List.of(), false));
    }

    /** The step that produces the asset, and the steps before it back to those that produce other assets, which must exist. */
    public static Slice only(String asset) {
        return new Slice(StoredSlice.only(List.of(asset)));
    }

    /** The steps whose assets do not exist or are blocked, as in {@link #only}, and all steps after them. */
    public static Slice missing() {
        return new Slice(new StoredSlice(List.of(), List.of(), List.of(), true));
    }

    /** Combines slices. Two of one kind add up; of different kinds, a step must be in each. */
    public Slice and(Slice other) {
        return new Slice(new StoredSlice(
                joined(stored.upTo(), other.stored.upTo()),
                joined(stored.from(), other.stored.from()),
                joined(stored.only(), other.stored.only()),
                stored.isMissingOnly() || other.stored.isMissingOnly()));
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @Override
    public String toString() {
        return stored.toString();
    }
}
