package io.mobula.core.control;

import java.util.List;
import java.util.Optional;

/** Decides whether a node may be drained, and how a node drains that is being terminated. */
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
        List<String> leaving = view.draining().stream()
                .filter(other -> other.aim() == Draining.Aim.LEAVE)
                .map(other -> view.nameOf(other.node()))
                .toList();
        if (!isNeededForMajority(drain.node(), keepers, leaving)) return Optional.empty();
        return Optional.of(new OperationAnswer.Refused(drain.node()
                + " was not drained: without it, no majority of the control nodes would run. Start those that are down,"
                + " or add two with `mobula cluster control add`"));
    }

    /**
     * The aim of a node that must stop, and so cannot accept a refusal. If the control log has no majority without the
     * node, the cluster continues only after its restart. Such a node therefore keeps its durable values.
     */
    public static Draining.Aim aimAtTermination(String node, List<OperationAnswer.Keeper> keepers, ClusterView view) {
        List<String> leaving =
                view.draining().stream().map(other -> view.nameOf(other.node())).toList();
        return isNeededForMajority(node, keepers, leaving) ? Draining.Aim.RESTART : Draining.Aim.LEAVE;
    }

    /**
     * Whether a draining node may still write to the control log or the journal. Control nodes count only while they
     * have executors, because they would otherwise wait for each other.
     *
     * @param view has the executors of all jobs
     */
    public static boolean drainsNeedLog(List<OperationAnswer.Keeper> keepers, ClusterView view) {
        return view.draining().stream().anyMatch(drain -> !keepsLog(view.nameOf(drain.node()), keepers))
                || view.executors().stream()
                        .anyMatch(executor -> view.draining(executor.process()).isPresent());
    }

    private static boolean isNeededForMajority(
            String node, List<OperationAnswer.Keeper> keepers, List<String> leaving) {
        long others = keepers.stream()
                .filter(keeper -> keeper.silentMillis() < SILENT_MILLIS)
                .filter(keeper -> !keeper.node().equals(node) && !leaving.contains(keeper.node()))
                .count();
        return keepsLog(node, keepers) && 2 * others <= keepers.size();
    }

    private static boolean keepsLog(String node, List<OperationAnswer.Keeper> keepers) {
        return keepers.stream().anyMatch(keeper -> keeper.node().equals(node));
    }
}
