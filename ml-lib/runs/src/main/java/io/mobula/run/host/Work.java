package io.mobula.run.host;

import io.mobula.api.spi.AddedField;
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
 * @param reads the name of a {@link ReadTracker.Need}. Hosts of earlier releases lack that class
 */
public record Work(
        String label,
        StepBody body,
        Class<?> program,
        Demand demand,
        Optional<Duration> timeout,
        Optional<StepTrace> trace,
        StepPartitions partitions,
        @AddedField Optional<String> reads) {
    /** The form of release {@code bab90e384}. */
    public Work(
            String label,
            StepBody body,
            Class<?> program,
            Demand demand,
            Optional<Duration> timeout,
            Optional<StepTrace> trace,
            StepPartitions partitions) {
        this(label, body, program, demand, timeout, trace, partitions, Optional.empty());
    }

    /** The form that deciders of earlier releases send. */
    public Work(
            String label,
            StepBody body,
            Class<?> program,
            Demand demand,
            Optional<Duration> timeout,
            Optional<StepTrace> trace) {
        this(label, body, program, demand, timeout, trace, StepPartitions.NONE);
    }
}
