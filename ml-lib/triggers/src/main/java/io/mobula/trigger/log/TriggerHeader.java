package io.mobula.trigger.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/** The header of a trigger's stream. */
@StoredRecord(60)
record TriggerHeader(
        @Field(1) TriggerDefinition definition, @Field(2) TriggerState state) {}
