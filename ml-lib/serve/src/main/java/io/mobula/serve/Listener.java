package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import io.mobula.serve.http.HttpLimits;
import io.mobula.serve.util.RetriedCalls;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * An HTTP listener of the cluster, as the {@link Controller} knows it.
 *
 * @param actor the name of the {@link Ingress} actor
 * @param uri the address for clients
 */
record Listener(String actor, String uri) {
    int port() {
        return URI.create(uri).getPort();
    }

    /** The host that it was opened with; see {@link Ingress.Settings#actor}. */
    String host() {
        return actor.substring(actor.indexOf(' ') + 1, actor.lastIndexOf(':'));
    }

    /** This listener with the address that it has now, after any move. */
    Listener current(ActorHandle<Controller> controller) {
        return RetriedCalls.get(() -> controller.call(Controller::listeners)).stream()
                .filter(listener -> listener.actor.equals(actor))
                .findFirst()
                .orElse(this);
    }

    /** Throws if this listener is open with other limits than a program has set. */
    void requireLimits(ActorHandle<Ingress> ingress, HttpLimits wanted) {
        if (wanted.equals(HttpLimits.defaults())) return;
        HttpLimits actual = RetriedCalls.get(() -> ingress.call(Ingress::limits));
        if (!actual.equals(wanted)) throw alreadyOpen("the limits " + wanted, actual.toString());
    }

    /** Throws if this listener is open with other options for TLS and CORS. */
    void requireSecurity(ActorHandle<Ingress> ingress, ListenerSecurity wanted) {
        ListenerSecurity actual = RetriedCalls.get(() -> ingress.call(Ingress::security));
        if (!actual.equals(wanted)) throw alreadyOpen(wanted.toString(), actual.toString());
    }

    private ServeException alreadyOpen(String wanted, String actual) {
        return new ServeException(
                ServeException.Code.INGRESS_FAILED,
                "The listener " + uri + " cannot get " + wanted + ": it is already open with " + actual
                        + ". Choose another port, or first remove all deployments, which ends the listeners.",
                null);
    }

    static ServeException notStarted(Ingress.Settings settings, MobulaException failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return new ServeException(
                ServeException.Code.INGRESS_FAILED,
                "The listener on " + settings.host() + ":" + settings.port() + " could not start: " + cause.getMessage()
                        + ". Free the port or choose another one, and check that the host is the address of a node.",
                cause);
    }

    /** Returns the addresses of all listeners on this cluster, in the order in which they were first opened. Starts no controller. */
    static List<URI> uris(Mobula mobula) {
        return all(mobula).stream().map(listener -> URI.create(listener.uri)).toList();
    }

    static List<Listener> all(Mobula mobula) {
        Mobula namespace = mobula.withNamespace(Serve.NAMESPACE);
        Optional<ActorHandle<Controller>> controller = namespace.find(Controller.class, Controller.NAME);
        if (controller.isEmpty()) return List.of();
        return RetriedCalls.get(() -> controller.get().call(Controller::listeners)).stream()
                .filter(listener ->
                        namespace.find(Ingress.class, listener.actor()).isPresent())
                .toList();
    }
}
