package io.mobula.tune.state;

import io.mobula.run.log.RunData;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/**
 * The content of the slot that says that a sweep needs a host for its trials.
 *
 * @param generation how often the run had been restarted when the host was started
 */
@StoredRecord(93)
public record HostSlot(@Field(1) long generation) implements RunData.Item {}
