package io.mobula.trigger.log;

import io.mobula.run.ScheduledIntervals;
import io.mobula.run.log.StoredInterval;
import io.mobula.run.record.RecordJournal;
import java.util.List;

/** Finds the intervals of the stored schedules, paused or not. */
public final class TriggerIntervals implements ScheduledIntervals {
    @Override
    public List<StoredInterval> at(RecordJournal journal, String workflow, long timeMillis) {
        return new TriggerStore(journal)
                .list().stream()
                        .map(StoredTrigger::definition)
                        .filter(trigger -> trigger.workflow().equals(workflow))
                        .flatMap(trigger -> trigger.source().intervalAt(timeMillis).stream())
                        .toList();
    }
}
