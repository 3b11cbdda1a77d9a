package io.mobula.workflow;

import io.mobula.run.exec.Pools;
import io.mobula.run.log.PoolShares;
import io.mobula.run.log.StepPaths;
import io.mobula.workflow.internal.Durations;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * Limits the steps that use something scarce, such as a database. All runs of a cluster share the pools of the same
 * name, and so do the embedded programs of one Mobula folder. A step keeps its slot through all its retries.
 *
 * @param slots how many steps may be under way at once
 * @param interval the least time between the starts of two steps
 */
public record Pool(String name, int slots, Duration interval) {
    public Pool {
        StepPaths.checkName(name);
        Durations.check("The interval of pool " + name, interval);
        if (slots < 1)
            throw new IllegalArgumentException("Pool " + name + " has " + slots + " slots: it needs at least 1");
    }

    Pools.Limit limit() {
        return new Pools.Limit(name, new PoolShares.Size(slots, interval), OptionalInt.empty());
    }

    /** One step at a time. */
    public static Pool mutex(String name) {
        return slots(name, 1);
    }

    public static Pool slots(String name, int count) {
        return new Pool(name, count, Duration.ZERO);
    }

    /** At most this many starts in this time, evenly spaced. */
    public static Pool rate(String name, int starts, Duration time) {
        if (starts < 1)
            throw new IllegalArgumentException("Pool " + name + " allows " + starts + " starts: it needs at least 1");
        return new Pool(name, Integer.MAX_VALUE, time.dividedBy(starts));
    }
}
