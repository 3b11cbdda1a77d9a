package io.mobula.core.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.control.client.FollowRequests;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A node, driver or executor of a {@link DeathsWorld}, as far as its listeners are concerned. It checks the events that it gets. */
final class Follower {
    final ProcessId self;

    final FollowRequests requests = new FollowRequests();

    /** The processes whose messages it accepts. */
    final Set<ProcessId> met = new TreeSet<>();

    /** Those whose messages it holds back. */
    final Set<ProcessId> awaited = new TreeSet<>();

    PublishedState known = PublishedState.NOTHING;
    ProcessSet dead = ProcessSet.EMPTY;
    long handled;

    Follower(ProcessId self) {
        this.self = self;
    }

    /** Returns the deaths that are new. */
    List<Died> hear(PublishedState newer) {
        var deaths = new ArrayList<Died>();
        for (ControlEvent event : newer.eventsAfter(known)) {
            switch (event) {
                case Died died -> {
                    assertFalse(dead.contains(died.process()), self + " hears twice of " + died);
                    handled = Math.max(handled, died.index());
                    dead = dead.with(died.process());
                    met.remove(died.process());
                    deaths.add(died);
                }
                case ControlEvent.EarlierDeaths earlier -> {
                    assertTrue(handled == 0 || earlier.last() == handled, self + " skips deaths");
                    handled = earlier.last();
                    dead = earlier.processes();
                }
                case ControlEvent.HeardUpTo(long index) -> handled = index;
                case ControlEvent.Settled(long index) -> assertTrue(index <= handled);
                case ControlEvent.Viewed _, ControlEvent.Directed _ -> {}
            }
            awaited.removeIf(dead::contains);
        }
        known = newer;
        assertEquals(newer.deaths().last(), handled);
        assertEquals(newer.deaths().summary().processes(), dead, "the listeners of " + self + " know what it knows");
        for (ClusterView.Executor executor : newer.view().executors()) met.add(executor.process());
        for (ProcessId process : List.copyOf(awaited))
            if (newer.follows(process) && awaited.remove(process)) met.add(process);
        return deaths;
    }
}
