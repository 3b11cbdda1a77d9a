package io.mobula.serve.routing;

import io.mobula.api.spi.TraceContext;
import io.mobula.api.spi.TraceSpan;
import io.mobula.api.spi.Tracer;
import io.mobula.serve.http.Request;
import java.util.Map;
import java.util.Optional;

/**
 * The span of an HTTP request to a deployment, while it waits for its answer.
 *
 * @param parent the client's span; 0 if it has sent none
 */
public record RequestSpan(
        Tracer tracer, TraceContext context, long parent, String method, String route, long startEpochNanos) {
    private static final int FIRST_SERVER_ERROR = 500;

    /** Empty if this process sends no traces. */
    public static Optional<RequestSpan> begin(Tracer tracer, Request request) {
        if (!tracer.isOn()) return Optional.empty();
        Optional<TraceContext> client = TraceContext.ofHeaders(request::header);
        long parent = client.map(TraceContext::span).orElse(0L);
        return Optional.of(new RequestSpan(
                tracer, tracer.childOf(client), parent, request.sentMethod(), request.route(), TraceSpan.now()));
    }

    public void end(String deployment, int status) {
        Map<String, Object> attributes = Map.of(
                "http.request.method", method,
                "http.route", route,
                "http.response.status_code", status,
                "mobula.deployment", deployment);
        Optional<TraceSpan.Problem> problem = status < FIRST_SERVER_ERROR
                ? Optional.empty()
                : Optional.of(new TraceSpan.Problem(Integer.toString(status), "", ""));
        tracer.record(new TraceSpan(
                method + " " + route,
                TraceSpan.Kind.SERVER,
                context,
                parent,
                startEpochNanos,
                TraceSpan.now(),
                attributes,
                problem));
    }
}
