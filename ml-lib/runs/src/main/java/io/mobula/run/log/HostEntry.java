package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/** The header of a host's stream. */
@StoredRecord(29)
public record HostEntry(@Field(1) String node) {}
