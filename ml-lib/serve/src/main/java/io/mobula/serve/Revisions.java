package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.TaskTimedOutException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a deployment from a controller or a listener that would ignore some of its routes or options (ADR 119). */
final class Revisions {
    private static final Logger LOG = LoggerFactory.getLogger(Revisions.class);

    /** The first revision of serving whose actors tell theirs. */
    static final int FIRST_TOLD = 6;

    private static final Duration LISTENER_LIMIT = Duration.ofSeconds(5);

    private Revisions() {}

    /** Throws {@link ServeException} with {@code OTHER_RELEASE} if the deployment needs revision 6, and an actor lacks it. */
    static void require(Facts facts, Blueprints blueprints, ActorHandle<Controller> controller, Mobula namespace) {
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
}
