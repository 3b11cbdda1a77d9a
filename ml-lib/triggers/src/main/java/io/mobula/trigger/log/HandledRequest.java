package io.mobula.trigger.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/** The mark of a webhook's request, by which a repetition is recognised. */
@StoredRecord(64)
public record HandledRequest(
        @Field(1) long receivedMillis, @Field(2) String runKey) {}
