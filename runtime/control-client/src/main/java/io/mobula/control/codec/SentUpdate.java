package io.mobula.control.codec;

import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.ControlEvent.EarlierDeaths;
import io.mobula.core.control.DeathSelection;
import io.mobula.core.control.JobChange;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.control.StateUpdate.ViewChange;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.PushId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * A {@link StateUpdate} as it travels. Many processes get the same deaths, and most deaths have the same few reasons. So
 * each reason is sent once, and a death takes only a few bytes.
 */
record SentUpdate(
        Optional<EarlierDeaths> earlier,
        List<Reason> reasons,
        List<Death> deaths,
        long lastDeath,
        long settled,
        Optional<ViewChange> view,
        List<JobChange> jobs,
        DeathSelection selection) {
    record Reason(Cause cause, String detail, List<PushId> ran) {}

    /**
     * @param step the difference of its index to that of the death before it, or to 0
     * @param reason its position in {@link SentUpdate#reasons}
     */
    record Death(long step, ProcessId process, int reason) {}

    static SentUpdate of(StateUpdate update) {
        var positions = new LinkedHashMap<Reason, Integer>();
        var deaths = new ArrayList<Death>();
        long before = 0;
        for (Died died : update.deaths()) {
            var reason = new Reason(died.cause(), died.detail(), died.ran());
            positions.putIfAbsent(reason, positions.size());
            deaths.add(new Death(died.index() - before, died.process(), positions.get(reason)));
            before = died.index();
        }
        return new SentUpdate(
                update.earlier(),
                List.copyOf(positions.keySet()),
                deaths,
                update.lastDeath(),
                update.settled(),
                update.view(),
                update.jobs(),
                update.selection());
    }

    StateUpdate update() {
        var all = new ArrayList<Died>();
        long index = 0;
        for (Death death : deaths) {
            if (death.reason < 0 || death.reason >= reasons.size())
                throw new IllegalArgumentException("a death has no reason");
            Reason reason = reasons.get(death.reason);
            index += death.step;
            all.add(new Died(index, death.process, reason.cause, reason.detail, reason.ran));
        }
        return new StateUpdate(earlier, all, lastDeath, settled, view, jobs, selection);
    }
}
