package io.mobula.run.log;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;

/**
 * A saved result.
 *
 * @param isList whether {@code saved} holds a list of further values. The results of a map are gathered this way, so
 *     that the decider need not load them
 */
@StoredRecord(5)
public record Value(
        @Field(value = 1, as = StoredBytes.class) SavedValue saved,
        @Field(2) boolean isList) {
    /** Null, the result of a step that returns nothing. */
    public static final Value NOTHING = new Value(new SavedValue(new byte[0], List.of()), false);

    /** The encoded size; for a list, without the files of its items. */
    public long sizeBytes() {
        return saved.files().isEmpty()
                ? saved.bytes().length
                : saved.files().stream().mapToLong(SavedValue.File::sizeBytes).sum();
    }
}
