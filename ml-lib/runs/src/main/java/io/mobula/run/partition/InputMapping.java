package io.mobula.run.partition;

import io.mobula.run.log.HashInput;
import io.mobula.run.record.Field;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Chooses the partitions of an input that a step reads. The public {@code PartitionMapping} explains the kinds.
 *
 * @param count the size of the window of {@code LAST} and {@code PREVIOUS}
 */
public record InputMapping(@Field(1) Kind kind, @Field(2) int count) {
    public static final InputMapping MATCHING = new InputMapping(Kind.MATCHING, 0);

    /** Like {@link #MATCHING}, for an input with {@code {partition}} in its path. It need not declare its partitions. */
    public static final InputMapping BY_PATH = new InputMapping(Kind.BY_PATH, 0);

    /** The order is stored. */
    public enum Kind {
        MATCHING,
        ALL,
        LAST,
        PREVIOUS,
        BY_PATH
    }

    /** @param reader the partition of the step that reads */
    public List<String> keys(Periods input, Optional<StoredPartition> reader, long nowMillis) {
        Optional<StoredPartition.Span> own = reader.flatMap(StoredPartition::span);
        if (own.isEmpty() || kind == Kind.ALL) {
            long ended = input.ended(nowMillis);
            return input.keys(isWindow() ? ended - count : 0, ended);
        }
        long from = input.indexAt(own.get().startMillis());
        long until = input.indexAt(own.get().endMillis() - 1) + 1;
        if (kind == Kind.PREVIOUS) return input.keys(from - count, from);
        List<String> window = kind == Kind.LAST ? input.keys(until - count, until) : List.of();
        // A period that reaches outside the input must lack those partitions, and not be made from the rest.
        return window.isEmpty()
                ? LongStream.range(from, until).mapToObj(input::key).toList()
                : window;
    }

    /** Whether the reader would get several periods, of which a part belongs to its neighbours. */
    public boolean readsBeyond(Periods input, Optional<StoredPartition> reader) {
        if (kind != Kind.MATCHING && kind != Kind.BY_PATH) return false;
        return reader.flatMap(StoredPartition::span)
                .filter(own -> input.indexAt(own.startMillis()) != input.indexAt(own.endMillis() - 1))
                .filter(own -> !input.beginsAt(own.startMillis()) || !input.beginsAt(own.endMillis()))
                .isPresent();
    }

    /** Whether the step reads the partition with its own name from an input by names. Otherwise it reads all. */
    public boolean readsOwnName(Optional<StoredPartition> reader) {
        return (kind == Kind.MATCHING || kind == Kind.BY_PATH)
                && reader.filter(own -> own.span().isEmpty()).isPresent();
    }

    /** A window needs an input by time. */
    public boolean isWindow() {
        return kind == Kind.LAST || kind == Kind.PREVIOUS;
    }

    /** Adds this mapping to the input of a hash. The version of a step's code depends on the exact bytes. */
    public void addTo(HashInput hash) {
        hash.constant(kind).number(count);
    }
}
