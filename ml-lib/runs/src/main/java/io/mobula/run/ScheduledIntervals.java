package io.mobula.run;

import io.mobula.run.log.StoredInterval;
import io.mobula.run.record.RecordJournal;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Tells the interval of a run that is started by hand. The module of the triggers provides it as a service. */
public interface ScheduledIntervals {
    /** Empty without that module. */
    Optional<ScheduledIntervals> PROVIDED = ServiceLoader.load(
                    ScheduledIntervals.class, ScheduledIntervals.class.getClassLoader())
            .findFirst();

    /** For each schedule of the workflow, the last interval that is complete at this time. */
    List<StoredInterval> at(RecordJournal journal, String workflow, long timeMillis);
}
