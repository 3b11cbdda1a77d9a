package io.mobula.serve.endpoint;

import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.Request;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.routing.Demands;
import io.mobula.serve.routing.ModelVersions;
import io.mobula.serve.routing.SubmittedRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A deployment as the endpoints of a listener see it. Thread safety: all methods from any thread. */
public interface ServedDeployment {
    String name();

    /** Whether it takes requests for this version of its model, or for any. */
    boolean isReady(Optional<String> version);

    default boolean isReady() {
        return isReady(Optional.empty());
    }

    ModelVersions versions();

    /** The names by which OpenAI's API reaches it. */
    List<String> modelNames();

    /** All paths without parameters that take requests with {@code POST}. */
    List<String> postPaths();

    int maxQueued();

    Duration timeout();

    /** Prepares a request for a later call. Returns empty if the deployment takes no submitted requests, or if a run cannot keep the answer. Failure: {@code BadRequest} if it lacks its key. */
    Optional<SubmittedRequest> submitted(RouteKey route, Demands demands, Request request, Exchange exchange);

    /** The answer for a request that lacks the token; empty if the request may pass. */
    Optional<Answer> refusal(Request request);

    /** @param headerBytes the length of the JSON at the start of the body */
    void infer(int headerBytes, Demands demands, Request request, Exchange exchange);

    /** Answers with the OpenAPI document, which a replica writes. */
    void describe(Request request, Exchange exchange);

    void inferGrpc(Demands demands, Request call, Exchange exchange);

    /** Sends a request of OpenAI's API to the server of a replica. */
    void generate(Demands demands, Request request, Exchange exchange);
}
