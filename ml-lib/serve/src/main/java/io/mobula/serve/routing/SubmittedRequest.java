package io.mobula.serve.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.AddedField;
import io.mobula.api.spi.Migration;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.replica.Json;
import io.mobula.serve.replica.JsonInput;
import java.time.Duration;
import java.util.Optional;

/**
 * A request that a client has submitted with {@code Prefer: respond-async}. It is the input of a run, whose step has its digest, so its components must stay.
 *
 * @param route the name of its route
 * @param input the body
 * @param key the text of the key that chooses the replica
 * @param timeout the longest time from the start of the run's step to the answer
 * @param atMostOnce whether the deployment forbids running a request twice
 * @param head empty if the {@link Migration} must find it in the other components
 */
@SuppressWarnings("ArrayRecordComponent") // bytes are handed over, never compared
public record SubmittedRequest(
        String deployment,
        String route,
        byte[] input,
        Optional<String> key,
        Duration timeout,
        boolean atMostOnce,
        @AddedField Optional<Head> head) {
    public static final String PATH = "/-/requests/";

    /** @param request the {@link RouteRequest} without its body, as JSON, so that it can be encrypted as a whole */
    public record Head(RouteKey route, String request) {}

    /** The request that a replica gets, which lacks the deployment's token. */
    public record Content(RouteKey route, RouteRequest request) {}

    public static SubmittedRequest of(
            String deployment, Content content, Optional<String> key, Duration timeout, boolean atMostOnce) {
        var head = new Head(content.route, new String(Json.write(content.request.withBody(new byte[0])), UTF_8));
        return new SubmittedRequest(
                deployment, content.route.name(), content.request.body(), key, timeout, atMostOnce, Optional.of(head));
    }

    /** The path below which clients fetch the answers of a deployment. */
    public static String pathOf(String deployment) {
        return PATH + deployment + "/";
    }

    /** The request must be decrypted. */
    public Content content() {
        if (head.isEmpty()) return (Content) Migration.get().contentOf(this);
        var request = (RouteRequest)
                new JsonInput(RouteRequest.class).read(head.get().request.getBytes(UTF_8));
        return new Content(head.get().route, request.withBody(input));
    }
}
