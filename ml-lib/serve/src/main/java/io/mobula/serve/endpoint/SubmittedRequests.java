package io.mobula.serve.endpoint;

import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.Request;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.routing.Demands;

/** Keeps the requests that clients submit now and fetch later. The caller has checked the token. No method blocks. */
public interface SubmittedRequests {
    /**
     * Stores a request that has {@code Prefer: respond-async}, and answers with status 202 and its {@code Location}.
     *
     * @return false if the request is not one to submit, so the caller must send it to a replica
     */
    boolean submit(ServedDeployment deployment, RouteKey route, Demands demands, Request request, Exchange exchange);

    /** Answers with the route's answer, or with status 202 if there is none yet. */
    void fetch(ServedDeployment deployment, String id, Request request, Exchange exchange);

    /** Cancels a request, or deletes one that has ended. */
    void delete(ServedDeployment deployment, String id, Exchange exchange);
}
