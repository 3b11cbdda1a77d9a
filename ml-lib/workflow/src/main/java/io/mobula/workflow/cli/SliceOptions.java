package io.mobula.workflow.cli;

import io.mobula.run.asset.StoredSlice;
import io.mobula.workflow.Slice;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options with which a command starts a {@link Slice} of a workflow. */
public final class SliceOptions {
    public static final String UP_TO = "Run the step of this asset and all before it.";
    public static final String FROM = "Run this step and all after it.";
    public static final String ONLY = "Make this asset from the inputs that exist.";
    public static final String MISSING = "Make the missing assets, and run the steps after them.";

    private SliceOptions() {}

    /** Picocli gives null for an option that is absent. */
    public static StoredSlice of(
            @Nullable List<String> upTo, @Nullable List<String> from, @Nullable List<String> only, boolean missing) {
        return new StoredSlice(
                Objects.requireNonNullElse(upTo, List.of()),
                Objects.requireNonNullElse(from, List.of()),
                Objects.requireNonNullElse(only, List.of()),
                missing);
    }

    /** Empty for the whole workflow. */
    public static Optional<Slice> slice(StoredSlice stored) {
        return Stream.of(
                        stored.upTo().stream().map(Slice::upTo),
                        stored.from().stream().map(Slice::from),
                        stored.only().stream().map(Slice::only),
                        Stream.of(Slice.missing()).filter(_ -> stored.isMissingOnly()))
                .flatMap(parts -> parts)
                .reduce(Slice::and);
    }
}
