package io.mobula.serve.routing;

import java.time.Duration;
import java.util.Optional;

/**
 * A request that a client has submitted with {@code Prefer: respond-async}. It is the input of a run, so its components must stay.
 *
 * @param route the text of its {@link io.mobula.serve.http.RouteKey}
 * @param input the bytes that a replica gets, which lack the deployment's token
 * @param key the text of the key that chooses the replica
 * @param timeout the longest time from the start of the run's step to the answer
 * @param atMostOnce whether the deployment forbids running a request twice
 */
@SuppressWarnings("ArrayRecordComponent") // bytes are handed over, never compared
public record SubmittedRequest(
        String deployment, String route, byte[] input, Optional<String> key, Duration timeout, boolean atMostOnce) {
    public static final String PATH = "/-/requests/";

    /** The path below which clients fetch the answers of a deployment. */
    public static String pathOf(String deployment) {
        return PATH + deployment + "/";
    }
}
