package io.mobula.serve.monitor;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.Unlisted;
import io.mobula.serve.http.Answer;
import io.mobula.serve.openai.TokenFigures;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Asks the controller and the listeners of a cluster. It never starts them.
 *
 * @param namespace the session, in the namespace of serving
 */
public record ServeMonitor(Mobula namespace) {
    /** The name of the controller's actor. */
    public static final String CONTROLLER = "controller";

    /** A test request is cancelled after this time. */
    public static final Duration TEST_LIMIT = Duration.ofSeconds(10);

    /** The answer to a test request is cut to this size. */
    public static final int MOST_ANSWER_BYTES = 256 << 10;

    private static final Duration CALL_LIMIT = Duration.ofSeconds(5);

    /** The part of the controller that the monitor calls. */
    public interface Controller {
        /** All listeners that were ever opened, the oldest first. */
        @Unlisted
        List<Address> addresses() throws Exception;

        Optional<DeploymentDetails> details(String deployment) throws Exception;

        Map<Long, VersionLabel> labels(String deployment) throws Exception;

        Map<String, TokenFigures> tokenFigures() throws Exception;
    }

    /** The part of a listener that the monitor calls. */
    public interface Listener {
        CompletionStage<TestAnswer> test(TestRequest request);
    }

    /** @param actor the name of the listener's actor */
    public record Address(String actor, String uri) {}

    /**
     * A {@code POST} request with JSON. The listener answers 404 unless the path is a route of the deployment.
     *
     * @param token the deployment's token; empty for none
     */
    public record TestRequest(String deployment, String path, String body, String token) {}

    /** @param sizeBytes the size of the body before it was cut */
    public record TestAnswer(Answer answer, long sizeBytes, long durationNanos) {}

    /** The listeners that exist now, the oldest first. */
    public List<Address> listeners() {
        return controller().map(found -> found.call(Controller::addresses).get()).orElse(List.of()).stream()
                .filter(address -> namespace.find(Listener.class, address.actor).isPresent())
                .toList();
    }

    /** The address at which this process reaches a listener. On a laptop, it may lead into an SSH tunnel. */
    public URI reach(Address listener) {
        return Providers.get()
                .reach(
                        namespace,
                        URI.create(listener.uri),
                        () -> namespace
                                .find(Listener.class, listener.actor)
                                .map(found -> found.call(
                                                _ -> TaskContext.current().node())
                                        .get())
                                .orElse(""));
    }

    @Unlisted
    public Optional<DeploymentDetails> details(String deployment) {
        return controller()
                .flatMap(found -> found.call(c -> c.details(deployment)).get());
    }

    /** The labels of a deployment's last versions, by their numbers. */
    public Map<Long, VersionLabel> labels(String deployment) {
        return controller()
                .map(found -> found.call(c -> c.labels(deployment)).get())
                .orElse(Map.of());
    }

    /** The figures of the deployments that take OpenAI's API, by their names. */
    public Map<String, TokenFigures> tokenFigures() {
        return controller()
                .map(found -> found.call(Controller::tokenFigures).get())
                .orElse(Map.of());
    }

    /**
     * Gives a request to the newest listener. It travels as a call to the listener's actor, so no address is dialled.
     * Empty if there is no listener.
     */
    public Optional<TestAnswer> test(TestRequest request) {
        return listeners().reversed().stream()
                .findFirst()
                .flatMap(address -> namespace.find(Listener.class, address.actor))
                .map(listener -> listener.withTimeout(TEST_LIMIT.plus(CALL_LIMIT))
                        .callAsync(l -> l.test(request))
                        .get());
    }

    private Optional<ActorHandle<Controller>> controller() {
        return namespace.find(Controller.class, CONTROLLER).map(found -> found.withTimeout(CALL_LIMIT));
    }
}
