package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;

/** One record of a run's log: the events that were committed together. */
@StoredRecord(4)
public record EventBatch(@Field(1) List<RunEvent> events) {
    public static EventBatch of(RunEvent... events) {
        return new EventBatch(List.of(events));
    }
}
