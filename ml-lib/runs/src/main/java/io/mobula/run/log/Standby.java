package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.Set;
import java.util.stream.Collectors;

/** Says that a webhook or a watched folder starts this workflow, so that its decider must not retire. */
@StoredRecord(67)
public record Standby(@Field(1) String workflow) {
    /** The names of all such workflows. */
    public static Set<String> workflows(RecordJournal journal) {
        return journal.headers(Streams.STANDBY.of(), Standby.class).stream()
                .flatMap(header -> header.value().stream())
                .map(Standby::workflow)
                .collect(Collectors.toSet());
    }
}
