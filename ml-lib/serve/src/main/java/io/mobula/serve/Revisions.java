package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.serve.server.ServerPlan;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a deployment from a controller or a listener that would ignore some of its routes or options (ADR 119). */
final class Revisions {
    private static final Logger LOG = LoggerFactory.getLogger(Revisions.class);

    /** The revision that the actors of this release tell. */
    static final int CURRENT = 7;

    private static final Duration LISTENER_LIMIT = Duration.ofSeconds(5);

    private Revisions() {}

    /** Throws {@link ServeException} with {@code OTHER_RELEASE} if the deployment needs a later revision than an actor has. */
    static void require(Facts facts, Blueprints blueprints, ActorHandle<Controller> controller, Mobula namespace) {
        if (facts.modelNames().size() > 1
                || blueprints.health().isPresent()
                || blueprints.server().flatMap(ServerPlan::sharedMemory).isPresent()) {
            requireCurrent(controller, namespace);
            return;
        }
        if (facts.routes().stream().allMatch(Facts.Path::isOfRevision5)
                && blueprints.targetMetric().isEmpty()) return;
        var _ = RetriedCalls.get(() -> controller.call(c -> c.revision()));
        for (Listener listener : RetriedCalls.get(() -> controller.call(Controller::listeners)))
            namespace.find(Ingress.class, listener.actor()).ifPresent(Revisions::require);
    }

    /** A listener that is away gets the classes of its node when it starts again. */
    private static void require(ActorHandle<Ingress> ingress) {
        try {
            var _ = RetriedCalls.get(() -> ingress.withTimeout(LISTENER_LIMIT).call(i -> i.revision()));
        } catch (ActorException | TaskTimedOutException away) {
            LOG.debug("A listener did not tell its revision: {}", away.getMessage());
        }
    }

    /** Separate from {@code require}, because revision 6 knows the lambdas of those methods by their signatures. */
    private static void requireCurrent(ActorHandle<Controller> controller, Mobula namespace) {
        int lowest = RetriedCalls.get(() -> controller.call(Controller::revision));
        for (Listener listener : RetriedCalls.get(() -> controller.call(Controller::listeners)))
            lowest = Math.min(
                    lowest,
                    namespace
                            .find(Ingress.class, listener.actor())
                            .map(Revisions::revisionOf)
                            .orElse(CURRENT));
        if (lowest < CURRENT) throw RetriedCalls.otherRelease(null);
    }

    private static int revisionOf(ActorHandle<Ingress> ingress) {
        try {
            return RetriedCalls.get(() -> ingress.withTimeout(LISTENER_LIMIT).call(Ingress::revision));
        } catch (ActorException | TaskTimedOutException away) {
            return CURRENT;
        }
    }
}
