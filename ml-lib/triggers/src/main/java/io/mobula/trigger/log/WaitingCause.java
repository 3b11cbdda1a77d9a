package io.mobula.trigger.log;

import io.mobula.run.log.Value;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/** The record of a cause that waits for the end of an earlier run. */
@StoredRecord(61)
sealed interface WaitingCause permits PendingCause, WaitingCause.Saved {
    /** @param cause the bytes of a {@link PendingCause} that is too large for a transaction */
    @Field(2)
    record Saved(@Field(1) Value cause) implements WaitingCause {}
}
