package io.mobula.control;

import io.mobula.control.log.ControlLog;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.DirectoryLeader;
import io.mobula.core.control.LeaderDecisions;
import io.mobula.core.control.NamedValues;
import io.mobula.core.control.NodeUpdates;
import io.mobula.core.control.OfferLeases;
import io.mobula.core.control.Replica;
import io.mobula.core.control.SilenceLimits;
import io.mobula.core.id.ProcessId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;

/** State of the leader's actor that lasts as long as its replica leads. Confined to that actor. */
final class Leadership {
    final ControlLog log;
    final long term;
    final LeaderDecisions decisions;
    final DirectoryRequestQueue directoryRequests;
    final PekkoJoin pekkoJoin;
    final ReplicaManager replicas;
    final NodeUpdates updates;
    final NamedValues values;
    final OfferLeases offers;

    /** The agents of the living nodes that have sent a heartbeat. */
    final Map<ProcessId, ActorRef<ToAgent>> agents = new HashMap<>();

    /** Ids of the registrations that are being logged. */
    final Set<UUID> registering = new HashSet<>();

    /** Pekko address of the leader's node, as {@code host:port}. */
    private final String contact;

    /** Pekko's name for the leader's process. */
    private final String own;

    ControlState state;
    ToAgent.Lead lead;

    /** True while decided entries are being logged. The leader decides nothing else until then. */
    boolean deciding;

    /** True while the lead is being handed to another replica. */
    boolean handingOver;

    Leadership(
            ControlLog log,
            long term,
            ControlState state,
            MembershipSystem membership,
            SilenceLimits limits,
            DirectoryLeader directory,
            long nowNanos) {
        this.log = log;
        this.term = term;
        this.state = state;
        this.contact = membership.address();
        this.own = membership.member();
        this.decisions = new LeaderDecisions(own, limits, state, nowNanos);
        this.directoryRequests = new DirectoryRequestQueue(directory);
        this.updates = new NodeUpdates(state, NodeUpdates.Limits.DEFAULT, nowNanos);
        this.values = new NamedValues(state);
        this.offers = new OfferLeases(state, nowNanos);
        this.pekkoJoin = new PekkoJoin(own, state);
        this.replicas = new ReplicaManager(log, contact);
        this.lead = lead();
    }

    private ToAgent.Lead lead() {
        var controlNodes = new LinkedHashSet<String>();
        controlNodes.add(contact);
        // A single control node may have no fixed port.
        for (Replica replica : log.status().group())
            if (!replica.contact().endsWith(":0")) controlNodes.add(replica.contact());
        return new ToAgent.Lead(contact, term, List.copyOf(controlNodes));
    }

    /** Updates the addresses of the control nodes after a change of the replicas. */
    void updateLead() {
        lead = lead();
    }

    ToAgent.Update update(NodeUpdates.Delivery delivery) {
        return new ToAgent.Update(lead, delivery.update(), delivery.prompt(), updates.tellsAllJobs());
    }

    boolean isOwn(Replica replica) {
        return replica.contact().equals(contact);
    }

    /** The leader's own node; empty until it has joined. */
    Optional<ControlState.Member> ownNode() {
        return state.members().values().stream()
                .filter(one -> one.member().equals(own))
                .findFirst();
    }

    /** The living node with this name. */
    Optional<ProcessId> named(String node) {
        return state.members().values().stream()
                .map(ControlState.Member::node)
                .filter(one -> one.name().equals(node))
                .map(ClusterView.Node::process)
                .findFirst();
    }
}
