package io.mobula.run.host;

import io.mobula.api.resource.Resources;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Demand;
import io.mobula.run.log.Values;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A body that only watches its work, which gets its CPUs, memory and GPUs from another scheduler.
 *
 * @param amounts the resources that the step has asked for
 */
public record OffNodeBody(StepBody body, Map<String, Double> amounts) implements StepBody {
    /** Watching takes processes and memory, so a node must not begin any number of these steps. */
    private static final double WATCHING_CPUS = 0.05;

    private static final ScopedValue<Map<String, Double>> AMOUNTS = ScopedValue.newInstance();

    /** The part of a step's demand that its node has to meet. */
    public static Demand demandOnNode(Demand whole) {
        var rest = new HashMap<>(whole.amounts());
        rest.remove(Resources.MEMORY);
        rest.remove(Resources.GPU);
        rest.put(Resources.CPU, WATCHING_CPUS);
        return new Demand(Map.copyOf(rest), whole.priority());
    }

    /** The amounts of the step on this thread, if it has such a body. */
    public static Optional<Map<String, Double>> findAmounts() {
        return AMOUNTS.isBound() ? Optional.of(AMOUNTS.get()) : Optional.empty();
    }

    @Override
    public @Nullable Object run(Values values, AttemptId attempt) throws Throwable {
        return ScopedValue.where(AMOUNTS, amounts).call(() -> body.run(values, attempt));
    }
}
