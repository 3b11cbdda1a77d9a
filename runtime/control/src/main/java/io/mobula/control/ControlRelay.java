package io.mobula.control;

import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The actor that passes messages between the leader and nodes that cannot reach it (CTL-19). Every node has one. */
final class ControlRelay {
    /**
     * Asks for a message to be passed on, and its answers to be passed back.
     *
     * @param leader Pekko address of a control node, as {@code host:port}
     */
    record Forward(String leader, LeaderCommand.FromAgent message) {}

    /** A local actor that the leader takes for the agent of a distant node. */
    private record Proxy(ActorRef<ToAgent> agent, ActorRef<ToAgent> local) {}

    private final ActorContext<Forward> context;
    private final MembershipSystem membership;

    /** By the address of the distant node, so that a restarted node replaces its earlier life. */
    private final Map<String, Proxy> proxies = new HashMap<>();

    private ControlRelay(ActorContext<Forward> context, MembershipSystem membership) {
        this.context = context;
        this.membership = membership;
    }

    static Behavior<Forward> create(MembershipSystem membership) {
        return Behaviors.setup(context -> Behaviors.receiveMessage(new ControlRelay(context, membership)::forward));
    }

    private Behavior<Forward> forward(Forward forward) {
        LeaderCommand.FromAgent from = forward.message();
        membership
                .leaderAt(forward.leader())
                .tell(new LeaderCommand.FromAgent(proxyOf(from.agent()), from.term(), from.message()));
        return Behaviors.same();
    }

    private ActorRef<ToAgent> proxyOf(ActorRef<ToAgent> agent) {
        String address = agent.path().address().hostPort();
        Proxy proxy = proxies.get(address);
        if (proxy != null && proxy.agent().equals(agent)) return proxy.local();
        if (proxy != null) context.stop(proxy.local());
        ActorRef<ToAgent> local = context.spawnAnonymous(Behaviors.receiveMessage(answer -> {
            agent.tell(answer);
            return Behaviors.same();
        }));
        proxies.put(address, new Proxy(agent, local));
        return local;
    }
}
