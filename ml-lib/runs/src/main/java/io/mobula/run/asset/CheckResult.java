package io.mobula.run.asset;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/**
 * The result of one check of a version.
 *
 * @param isBlocking whether a failure stops the steps that read the asset
 * @param message may be empty
 */
@StoredRecord(41)
public record CheckResult(
        @Field(1) String name,
        @Field(2) boolean isBlocking,
        @Field(3) boolean passed,
        @Field(4) String message) {
    public boolean blocks() {
        return isBlocking && !passed;
    }

    /** The name and the message, for example {@code check 'not empty' (0 rows)}. */
    public String describe() {
        return "check '" + name + "'" + (message.isEmpty() ? "" : " (" + message + ")");
    }
}
