package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.serve.routing.ListenHosts;
import io.mobula.serve.util.RetriedCalls;
import io.mobula.serve.util.Waits;
import java.util.List;

/**
 * Refuses a change after which other machines could call a deployment that has no token. Listeners serve all
 * deployments of their project, so a new listener can cause that as well as a new deployment. Whatever is open already
 * was chosen before.
 */
record Exposure(Mobula mobula, ActorHandle<Controller> controller) {
    void checkListener(Ingress.Settings settings) {
        if (!reachesNetwork(settings.host()) || !listenersOnNetwork().isEmpty()) return;
        List<String> open = withoutToken();
        if (!open.isEmpty()) throw refusal(open.getFirst(), settings.host() + ":" + settings.port());
    }

    void checkDeployment(Facts facts) {
        if (!lacksToken(facts)) return;
        List<Listener> listeners = listenersOnNetwork();
        if (!listeners.isEmpty() && !withoutToken().contains(facts.name()))
            throw refusal(facts.name(), "on " + listeners.getFirst().host());
    }

    private static boolean lacksToken(Facts facts) {
        return facts.tokenHash().isEmpty()
                && (!facts.routes().isEmpty() || facts.model().isPresent());
    }

    private List<String> withoutToken() {
        if (RetriedCalls.get(() -> controller.call(Controller::status))
                .deployments()
                .isEmpty()) return List.of();
        Router router = Router.shared(controller);
        var _ = Waits.of(router.reached(1));
        return router.view().deployments().values().stream()
                .map(DeploymentClient::facts)
                .filter(Exposure::lacksToken)
                .map(Facts::name)
                .sorted()
                .toList();
    }

    private List<Listener> listenersOnNetwork() {
        return Listener.all(mobula).stream()
                .filter(listener -> reachesNetwork(listener.host()))
                .toList();
    }

    private boolean reachesNetwork(String host) {
        return host.equals(Serve.NODE_HOST)
                ? ListenHosts.isNetwork(mobula.cluster().nodes())
                : !ListenHosts.isLoopback(host);
    }

    private static ServeException refusal(String deployment, String listener) {
        return new ServeException(
                ServeException.Code.DEPLOYMENT_UNPROTECTED,
                "Deployment " + deployment + " has no token, so everyone who reaches the listener " + listener
                        + " could use it. Give it a token, or allow this with `without-tokens: true` in `listen`; in Java,"
                        + " with withoutTokens() before http(…) and deploy(…).",
                null);
    }
}
