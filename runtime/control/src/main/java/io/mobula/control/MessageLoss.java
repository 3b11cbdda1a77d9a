package io.mobula.control;

import io.mobula.system.LazyLogger;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;

/**
 * Drops a random part of the messages between nodes and the leader, as a bad network does. Used by tests that check that all messages are repeated. With {@link #NONE} it adds nothing to the actors.
 *
 * @param share share of the messages to drop, 0 to 1
 */
public record MessageLoss(double share) {
    /** Environment variable with the share, read when a node starts. It is not a setting, because only tests need it. */
    public static final String VARIABLE = "MOBULA_TEST_CONTROL_LOSSES";

    public static final MessageLoss NONE = new MessageLoss(0);

    private static final Logger LOG = LazyLogger.of(MessageLoss.class);

    public static MessageLoss of(Map<String, String> environment) {
        String share = environment.get(VARIABLE);
        if (share == null) return NONE;
        LOG.warn("This node drops a share of {} of all control messages, because {} is set.", share, VARIABLE);
        return new MessageLoss(Double.parseDouble(share));
    }

    Behavior<AgentCommand> ofAgent(Behavior<AgentCommand> agent) {
        return of(agent, AgentCommand.class, ToAgent.class::isInstance);
    }

    Behavior<LeaderCommand> ofLeader(Behavior<LeaderCommand> leader) {
        return of(leader, LeaderCommand.class, LeaderCommand.FromAgent.class::isInstance);
    }

    private <M> Behavior<M> of(Behavior<M> actor, Class<M> type, Predicate<M> travels) {
        if (share == 0) return actor;
        return Behaviors.intercept(
                () -> new BehaviorInterceptor<M, M>(type) {
                    @Override
                    public Behavior<M> aroundReceive(TypedActorContext<M> context, M message, ReceiveTarget<M> target) {
                        boolean lost = travels.test(message)
                                && ThreadLocalRandom.current().nextDouble() < share;
                        return lost ? Behaviors.same() : target.apply(context, message);
                    }
                },
                actor);
    }
}
