package io.mobula.core.control;

import io.mobula.core.control.ControlState.Member;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Decides which releases may join a cluster, and when its protocol version rises (CTL-21). */
public final class ProtocolRules {

    private ProtocolRules() {}

    /**
     * The reason to refuse a node, with the remedy; empty if it may join.
     *
     * @param leader may be too new for the logged version, if all nodes were stopped for their upgrade
     */
    public static Optional<String> refusal(Release node, Release leader, ControlState state) {
        int spoken = Math.max(state.protocol(), leader.oldestProtocol());
        String facts = "it runs " + node.describe() + ", and the cluster speaks version " + spoken;
        if (node.newestProtocol() < spoken)
            return Optional.of("it is too old: " + facts + ". Upgrade this node to release " + leader.name());
        if (node.oldestProtocol() > spoken)
            return Optional.of("it is too new: " + facts
                    + ". First upgrade all nodes to a release in between, or stop all nodes and upgrade them together");
        return Optional.empty();
    }

    /**
     * The entry that raises the version to the newest that all living nodes speak; empty if none is due.
     *
     * @param allReplicasLive whether every replica of the log is on a living node. One that is away may return with its old release, and must then be able to read the log
     */
    public static Optional<ControlEntry> rise(ControlState state, BooleanSupplier allReplicasLive) {
        int common = newestCommon(state);
        return common > state.protocol() && allReplicasLive.getAsBoolean()
                ? Optional.of(new ControlEntry.ProtocolRaised(common))
                : Optional.empty();
    }

    /** The newest version that all living nodes speak; 0 if there are none. */
    static int newestCommon(ControlState state) {
        return state.members().values().stream()
                .map(Member::release)
                .mapToInt(Release::newestProtocol)
                .min()
                .orElse(0);
    }
}
