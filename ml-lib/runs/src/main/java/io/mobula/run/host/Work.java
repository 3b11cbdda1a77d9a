package io.mobula.run.host;

import io.mobula.run.core.Demand;
import io.mobula.run.partition.StepPartitions;
import io.mobula.run.reads.ReadTracker;
import java.time.Duration;
import java.util.Optional;

/**
 * Everything that a host needs to run a step.
 *
 * @param label the name of the task in lists and logs
 * @param program a class of the user's program, whose loader decodes the values
 * @param timeout the limit for one attempt, from the start of its body
 * @param reads how closely the host must watch the body's files
 */
public record Work(
        String label,
        StepBody body,
        Class<?> program,
        Demand demand,
        Optional<Duration> timeout,
        Optional<StepTrace> trace,
        StepPartitions partitions,
        ReadTracker.Need reads) {}
