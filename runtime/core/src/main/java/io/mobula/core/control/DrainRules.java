package io.mobula.core.control;

import java.util.List;
import java.util.Optional;

/** Decides whether a node may be drained. */
public final class DrainRules {
    /** A replica that has been silent for this long may be down. */
    private static final long SILENT_MILLIS = 3_000;

    private DrainRules() {}

    /**
     * Refuses to let a control node leave if the others would have no majority. The remaining nodes could then start
     * nothing new, and would not even learn that it has left. The last node of a cluster may leave.
     */
    public static Optional<OperationAnswer.Refused> refusal(
            Operation.Drain drain, List<OperationAnswer.Keeper> keepers, ClusterView view) {
        if (drain.aim() != Draining.Aim.LEAVE || view.nodes().size() <= 1) return Optional.empty();
        if (keepers.stream().noneMatch(keeper -> keeper.node().equals(drain.node()))) return Optional.empty();
        List<String> leaving = view.draining().stream()
                .filter(other -> other.aim() == Draining.Aim.LEAVE)
                .map(other -> view.nameOf(other.node()))
                .toList();
        long others = keepers.stream()
                .filter(keeper -> keeper.silentMillis() < SILENT_MILLIS)
                .filter(keeper -> !keeper.node().equals(drain.node()) && !leaving.contains(keeper.node()))
                .count();
        if (2 * others > keepers.size()) return Optional.empty();
        return Optional.of(new OperationAnswer.Refused(drain.node()
                + " was not drained: without it, no majority of the control nodes would run. Start those that are down,"
                + " or add two with `mobula cluster control add`"));
    }
}
