package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.id.ProcessId;
import java.util.List;
import java.util.OptionalLong;

/**
 * The part of an update that lets its receiver do without the deaths of other jobs (CTL-22). Here a driver stands for all processes of its job.
 *
 * @param after present if the update leaves deaths out. It then has those of the nodes and of the {@code covered} processes after this number
 * @param covered empty for a driver or an executor: its node covers all that it follows
 * @param followed processes whose deaths the receiver hears from now on
 * @param late the deaths of those that are dead already
 */
public record DeathSelection(OptionalLong after, List<ProcessId> covered, List<ProcessId> followed, List<Died> late) {

    public static final DeathSelection NONE = new DeathSelection(OptionalLong.empty(), List.of(), List.of(), List.of());

    public DeathSelection {
        covered = List.copyOf(covered);
        followed = List.copyOf(followed);
        late = List.copyOf(late);
    }

    static DeathSelection after(long known, List<ProcessId> covered) {
        return new DeathSelection(OptionalLong.of(known), covered, List.of(), List.of());
    }

    DeathSelection withAnswers(List<ProcessId> nowFollowed, List<Died> dead) {
        return new DeathSelection(after, covered, nowFollowed, dead);
    }

    public boolean isEmpty() {
        return after.isEmpty() && followed.isEmpty() && late.isEmpty();
    }
}
