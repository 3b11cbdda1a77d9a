package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.List;

/**
 * The births and deaths between two states of the control log. Finding them costs nothing for the processes that did not change.
 *
 * @param born the new processes that still live
 */
public record ControlChange(List<ProcessId> born, List<Died> died) {
    /** @param older an earlier state of the same log; none of the later deaths may be forgotten in {@code newer} */
    public static ControlChange between(ControlState older, ControlState newer) {
        var born = new ArrayList<ProcessId>();
        Membership membership = newer.published().membership();
        for (Membership.Entry entry :
                membership.since(older.published().membership().version(), Long.MAX_VALUE)) born.add(entry.process());
        for (ClusterView.Executor executor : newer.published()
                .jobs()
                .executors()
                .since(older.lastExecutor(), Long.MAX_VALUE)
                .added()) born.add(executor.process());
        if (newer.lastDriver() > older.lastDriver())
            born.addAll(newer.jobs()
                    .tailMap(ProcessId.driver(older.lastDriver() + 1))
                    .keySet());
        return new ControlChange(born, newer.published().deaths().after(older.lastDeath()));
    }
}
