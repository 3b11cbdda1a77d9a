package io.mobula.notification.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/** The header of a rule's stream. */
@StoredRecord(74)
record RuleHeader(@Field(1) Rule rule, @Field(2) RuleState state) {}
