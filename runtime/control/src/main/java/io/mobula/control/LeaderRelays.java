package io.mobula.control;

import io.mobula.core.control.RelayChoice;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;

/**
 * Sends the messages of a {@link NodeAgent} through other nodes while the leader does not answer directly (CTL-19).
 *
 * <p>Thread safety: confined to the agent.
 */
final class LeaderRelays {
    private static final Logger LOG = LazyLogger.of(LeaderRelays.class);

    private final ActorContext<AgentCommand> agent;
    private final MembershipSystem membership;
    private final ControlAddresses contacts;
    private final RelayChoice choice;
    private final LongSupplier nanos;

    /** For each relay, an actor that receives the answers and tells the agent their way. */
    private final Map<String, ActorRef<ToAgent>> receivers = new HashMap<>();

    LeaderRelays(
            ActorContext<AgentCommand> agent,
            MembershipSystem membership,
            ControlAddresses contacts,
            Duration heartbeat,
            LongSupplier nanos) {
        this.nanos = nanos;
        this.contacts = contacts;
        this.agent = agent;
        this.membership = membership;
        this.choice = new RelayChoice(heartbeat.toNanos(), membership.member().hashCode(), nanos.getAsLong());
    }

    /** Records a message that came directly. Only updates count, because they answer heartbeats. */
    void received(ToAgent message) {
        if (!(message instanceof ToAgent.Update)) return;
        choice.answeredDirectly(nanos.getAsLong());
        if (contacts.detour().isPresent()) LOG.info("The leader of the control log can be reached directly again");
        contacts.setDetour(Optional.empty());
    }

    void received(AgentCommand.Relayed relayed) {
        if (!(relayed.message() instanceof ToAgent.Update update)) return;
        choice.answeredThrough(relayed.relay(), nanos.getAsLong());
        Optional<String> detour = choice.detour();
        boolean warned = contacts.detour().isPresent();
        contacts.setDetour(
                detour.map(relay -> new ControlAddresses.Detour(update.lead().contact(), relay)));
        if (warned || detour.isEmpty()) return;
        LOG.warn(
                "This node cannot reach the leader of the control log at {} directly and sends its heartbeats through"
                        + " the node at {}. Check the network and the firewalls between here and there",
                update.lead().contact(),
                detour.get());
    }

    /** @param cutOff called if neither the leader nor other nodes answer */
    void beforeHeartbeat(Runnable cutOff) {
        long now = nanos.getAsLong();
        choice.beforeHeartbeat(this::candidates, now);
        if (choice.evictsDrivers(this::hasLostPeers, now)) cutOff.run();
    }

    /** Pekko watches two members from each node. */
    private boolean hasLostPeers() {
        return membership.unreachable().size() >= Math.min(2, candidates().size());
    }

    /** The members on other hosts. Those on this host have the same network. */
    private List<String> candidates() {
        return membership.members().stream()
                .map(MembershipSystem::addressOf)
                .filter(address -> !onSameHost(address, membership.address()))
                .distinct()
                .toList();
    }

    static boolean onSameHost(String one, String other) {
        return one.substring(0, one.lastIndexOf(':')).equals(other.substring(0, other.lastIndexOf(':')));
    }

    /** Sends a copy of a message for a control node through the present relays, if there are any. */
    void copy(String contact, long term, ToLeader message) {
        for (String relay : choice.relays()) {
            if (relay.equals(contact)) continue;
            var from = new LeaderCommand.FromAgent(receivers.computeIfAbsent(relay, this::receiver), term, message);
            membership.relayAt(relay).tell(new ControlRelay.Forward(contact, from));
        }
    }

    private ActorRef<ToAgent> receiver(String relay) {
        ActorRef<AgentCommand> self = agent.getSelf();
        return agent.spawnAnonymous(Behaviors.receiveMessage(answer -> {
            self.tell(new AgentCommand.Relayed(relay, answer));
            return Behaviors.same();
        }));
    }
}
