package io.mobula.workflow;

import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.StoredInterval;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The times that a program has chosen for the runs that it starts. */
record RunTimes(Optional<Instant> scheduledFor, Optional<ZoneId> zone, Optional<RunInterval> interval) {
    RunTimes at(Instant time, Optional<ZoneId> itsZone) {
        return new RunTimes(Optional.of(time), itsZone, interval);
    }

    RunTimes covering(RunInterval chosen) {
        return new RunTimes(scheduledFor, zone, Optional.of(chosen));
    }

    /** The cause of a run that stands for this time. */
    StoredCause cause(Workflow<?, ?> workflow, long timeMillis, RunClient client) {
        return StoredCause.NONE
                .in(zone)
                .covering(interval.map(chosen -> new StoredInterval(chosen.start(), chosen.end()))
                        .or(() -> ofSchedules(workflow, timeMillis, client)));
    }

    /** The journal is not read for Java code that the program has not registered, so that its runs start quickly. */
    private static Optional<StoredInterval> ofSchedules(Workflow<?, ?> workflow, long timeMillis, RunClient client) {
        var registered = new RegisteredWorkflows(client);
        if (workflow.parsed().isEmpty() && !registered.isOwn(workflow.name())) return Optional.empty();
        List<StoredInterval> inFile = workflow.parsed()
                .map(file -> file.intervalsAt(Instant.ofEpochMilli(timeMillis)))
                .orElse(List.of());
        return inFile.isEmpty() ? registered.intervalAt(workflow.name(), timeMillis) : StoredInterval.common(inFile);
    }
}
