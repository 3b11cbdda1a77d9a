package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.StoredRecord;

/** The header of a stream that gives out rising numbers, such as those of a workflow's runs. */
@StoredRecord(7)
public record Counter(@Field(1) long last) {
    /** The highest number so far; 0 if none was given out. */
    public static long last(Header<Counter> header) {
        return header.value().isPresent() ? header.value().get().last : 0;
    }
}
