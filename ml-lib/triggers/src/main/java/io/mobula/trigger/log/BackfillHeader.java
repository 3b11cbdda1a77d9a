package io.mobula.trigger.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/** The header of a backfill's stream. */
@StoredRecord(68)
record BackfillHeader(
        @Field(1) StoredBackfill.Facts facts, @Field(2) BackfillProgress progress) {}
