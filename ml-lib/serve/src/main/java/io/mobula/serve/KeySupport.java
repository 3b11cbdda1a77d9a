package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.ActorDiedException;
import java.util.Optional;

/** Refuses the options for keys and metrics while the controller or a listener is of a release that would ignore them. */
final class KeySupport {
    private KeySupport() {}

    /** Throws {@link ServeException} with {@code OTHER_RELEASE}, because such an actor lacks the method. */
    static void require(Options options, Mobula namespace, ActorHandle<Controller> controller) {
        if (options.key.isEmpty() && options.objectsOfKeys.isEmpty() && options.targetMetric.isEmpty()) return;
        RetriedCalls.get(() -> controller.call(Controller::knowsKeys));
        for (Listener listener : RetriedCalls.get(() -> controller.call(Controller::listeners))) {
            Optional<ActorHandle<Ingress>> ingress = namespace.find(Ingress.class, listener.actor());
            try {
                ingress.ifPresent(open -> RetriedCalls.get(() -> open.call(Ingress::knowsKeys)));
            } catch (ActorDiedException ended) {
                // it takes no requests
            }
        }
    }
}
