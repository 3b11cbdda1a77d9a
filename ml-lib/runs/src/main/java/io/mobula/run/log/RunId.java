package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/** A record that points to a run, such as the header of a key or an entry in a decider's inbox. */
@StoredRecord(6)
public record RunId(@Field(1) String id) {}
