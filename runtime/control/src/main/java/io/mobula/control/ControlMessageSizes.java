package io.mobula.control;

import io.mobula.core.control.FollowReport;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The encoded sizes in bytes of the messages between the leader and a node, for the simulator. Addresses have a typical length. */
public final class ControlMessageSizes {
    private static final UUID CLUSTER = new UUID(-1, -1);
    private static final String AGENT =
            "pekko://mobula@10.0.0.100:7401/system/" + MembershipSystem.AGENT + "#1234567890";
    private static final ToAgent.Lead LEAD =
            new ToAgent.Lead("10.0.0.1:7401", 1, List.of("10.0.0.1:7401", "10.0.0.2:7401", "10.0.0.3:7401"));

    private ControlMessageSizes() {}

    public static int heartbeat(
            ProcessId node, Progress progress, FollowReport follows, Map<ProcessId, Long> confirmations) {
        var beat = new ToLeader.Heartbeat(
                node, CLUSTER, ToLeader.PekkoMembership.JOINED, progress, follows, confirmations);
        return MessageCodec.encode(beat)
                .setTerm(LEAD.term())
                .setAgent(AGENT)
                .build()
                .getSerializedSize();
    }

    public static int update(StateUpdate update) {
        return MessageCodec.encode(new ToAgent.Update(LEAD, update, false, false))
                .getSerializedSize();
    }
}
