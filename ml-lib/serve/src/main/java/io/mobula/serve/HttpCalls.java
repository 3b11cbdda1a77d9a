package io.mobula.serve;

import io.mobula.api.error.ActorException;
import io.mobula.api.error.SessionException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.TaskLostException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.serve.core.BatchGroup;
import io.mobula.serve.core.RoutingKey;
import io.mobula.serve.endpoint.Catalog;
import io.mobula.serve.endpoint.ServedDeployment;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.Request;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.openapi.OpenApiDocument;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.routing.BearerToken;
import io.mobula.serve.routing.Demands;
import io.mobula.serve.routing.ModelVersions;
import io.mobula.serve.routing.PendingRequest;
import io.mobula.serve.routing.RequestErrors;
import io.mobula.serve.routing.RequestSpan;
import io.mobula.serve.routing.StreamRelay;
import io.mobula.serve.routing.SubmittedRequest;
import io.mobula.serve.server.ServerRelay;
import io.mobula.serve.server.ServerRequests;
import io.mobula.serve.util.Errors;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/** Sends the HTTP and gRPC requests for one deployment to its replicas, and turns failed calls into answers. */
record HttpCalls(DeploymentClient deployment) implements ServedDeployment {
    private static final BatchGroup INFER = BatchGroup.single(new CallKind.HttpInfer());
    private static final BatchGroup FORWARD = BatchGroup.single(new CallKind.Forwarded());
    private static final BatchGroup DOCUMENT = BatchGroup.single(new CallKind.Describe());
    private static final BatchGroup INFER_GRPC = BatchGroup.single(new CallKind.GrpcInfer());

    @Override
    public String name() {
        return deployment.facts().name();
    }

    @Override
    public boolean isReady(Optional<String> version) {
        return deployment.isReady(version);
    }

    @Override
    public ModelVersions versions() {
        return deployment.versions();
    }

    @Override
    public List<String> modelNames() {
        return deployment.facts().modelNames();
    }

    @Override
    public List<String> postPaths() {
        return deployment.facts().postPaths();
    }

    @Override
    public Optional<Answer> refusal(Request request) {
        return BearerToken.refusal(name(), deployment.facts().tokenHash(), request);
    }

    @Override
    public void infer(int headerBytes, Demands demands, Request request, Exchange exchange) {
        send(
                batchedOr(INFER),
                new CallKind.InferItem(headerBytes, request.body(), exchange.writer()),
                demands,
                request,
                exchange);
    }

    @Override
    public void inferGrpc(Demands demands, Request call, Exchange exchange) {
        send(batchedOr(INFER_GRPC), call.body(), demands, call, exchange);
    }

    @Override
    public void describe(Request request, Exchange exchange) {
        if (deployment.facts().keys().stream().anyMatch(key -> key.kind().isOfServer())) {
            exchange.answer(
                    Answer.error(404, "Only the server of " + name() + " knows its routes. Ask it for its document"));
            return;
        }
        var access = new OpenApiDocument.Access(
                deployment.facts().tokenHash().isPresent(),
                deployment.facts().asyncTimeout().map(_ -> SubmittedRequest.pathOf(name())));
        sendAsIs(DOCUMENT, access, Demands.NONE, request, exchange);
    }

    private BatchGroup batchedOr(BatchGroup single) {
        if (!deployment.facts().batchesInference()) return single;
        return deployment.batched(new CallKind.BatchedInfer(deployment.repeat()));
    }

    Catalog.Target route(Facts.Path route) {
        RouteKey key = route.key();
        if (key.kind().isOfServer())
            return new Catalog.Target(this, key, (request, exchange) -> forward(key, Demands.NONE, request, exchange));
        BatchGroup group = group(route);
        return new Catalog.Target(
                this,
                key,
                (request, exchange) -> send(group, item(route, request, exchange), Demands.NONE, request, exchange));
    }

    @Override
    public void generate(Demands demands, Request request, Exchange exchange) {
        forward(RouteKey.OPENAI, demands, request, exchange);
    }

    private void forward(RouteKey route, Demands demands, Request request, Exchange exchange) {
        Duration timeout = deployment.facts().limits().timeout();
        send(FORWARD, toServer(route).relay(request, exchange, timeout), demands, request, exchange);
    }

    private ServerRequests toServer(RouteKey route) {
        return new ServerRequests(route, name -> !isOwnToken(name));
    }

    private RouteRequest forReplica(RouteKey route, Request request) {
        return route.kind() == RouteKey.Kind.WHOLE
                ? RouteRequest.of(request, name -> !isOwnToken(name))
                : RouteRequest.of(request);
    }

    /** The deployment's token ends at the listener, so that no route can log it or pass it on. */
    private boolean isOwnToken(String header) {
        return header.equals("authorization") && deployment.facts().tokenHash().isPresent();
    }

    private Object item(Facts.Path route, Request request, Exchange exchange) {
        RouteRequest sent = forReplica(route.key(), request);
        if (!route.streamed()) return new CallKind.HttpItem(sent, exchange.writer());
        return new StreamRelay(
                sent, StreamRelay.Format.wantedBy(request), timeout(), StreamRelay.HEARTBEAT, exchange::stream);
    }

    private BatchGroup group(Facts.Path route) {
        String name = route.key().methodAndPath();
        if (route.batched()) return deployment.batched(new CallKind.BatchedHttp(name, deployment.repeat()));
        return BatchGroup.single(route.streamed() ? new CallKind.StreamedHttp(name) : new CallKind.SingleHttp(name));
    }

    @Override
    public int maxQueued() {
        return deployment.facts().limits().maxQueued();
    }

    @Override
    public Duration timeout() {
        return deployment.facts().limits().timeout();
    }

    @Override
    public Optional<SubmittedRequest> submitted(RouteKey route, Demands demands, Request request, Exchange exchange) {
        Facts facts = deployment.facts();
        Optional<Duration> limit = facts.asyncTimeout();
        if (limit.isEmpty() || facts.submittableRoute(route).isEmpty()) return Optional.empty();
        Optional<RouteRequest> sent = route.kind().isOfServer()
                ? toServer(route).submitted(request, exchange)
                : Optional.of(forReplica(route, request));
        return sent.map(whole -> SubmittedRequest.of(
                name(),
                new SubmittedRequest.Content(route, whole),
                deployment.facts().keyRule().addKey(demands, request).key().map(RoutingKey::text),
                limit.get(),
                facts.limits().retries() == 0));
    }

    /** The request also waits for replicas that are starting. Returns empty if its route is gone. */
    Optional<PendingRequest> sendSubmitted(SubmittedRequest.Content content, Demands demands) {
        RouteRequest request = content.request();
        return deployment.facts().submittableRoute(content.route()).map(route -> {
            if (route.key().kind().isOfServer())
                return deployment.submit(ServerRelay.collecting(route.key(), request, timeout()), FORWARD, demands);
            return deployment.submit(new CallKind.HttpItem(request, ForkJoinPool.commonPool()), group(route), demands);
        });
    }

    private void send(BatchGroup group, Object item, Demands ofClient, Request http, Exchange exchange) {
        Demands demands;
        try {
            demands = deployment.facts().keyRule().addKey(ofClient, http);
        } catch (BadRequest wrongKey) {
            exchange.answer(Failures.of(name(), wrongKey));
            return;
        }
        sendAsIs(group, item, demands, http, exchange);
    }

    private void sendAsIs(BatchGroup group, Object item, Demands demands, Request http, Exchange exchange) {
        Optional<RequestSpan> span = RequestSpan.begin(deployment.tracer, http);
        PendingRequest request = deployment.submitHttp(item, group, demands, span.map(RequestSpan::context));
        var _ = request.answer().whenComplete((value, error) -> {
            Answer answer = answer(value, error);
            if (span.isPresent()) span.get().end(name(), answer.status());
            exchange.answer(answer);
        });
        if (!request.answer().isDone())
            exchange.onGone(() ->
                    deployment.cancel(request, new CancellationException("the client has closed the connection")));
    }

    Answer answer(@Nullable Object answer, @Nullable Throwable error) {
        if (answer instanceof Answer given) return given;
        Throwable thrown = error == null ? new IllegalStateException("no answer") : Errors.unwrapped(error);
        Answer failure = switch (thrown) {
            case TaskTimedOutException e -> Answer.error(504, e.detail());
            case TaskFailedException e -> Failures.of(name(), e.getCause() == null ? e : e.getCause());
            case ActorException e when RequestErrors.isOfRouter(e) -> Answer.unavailable(e.detail());
            case ActorException e ->
                Failures.logged(503, "The replica was lost", name(), e).retryAfter(Answer.RETRY_AFTER_SECONDS);
            case TaskLostException e when RequestErrors.isOfRouter(e) -> Failures.logged(500, e.detail(), name(), e);
            case SessionException _ -> Answer.unavailable("The listener is ending. Send the request again");
            case CancellationException _ -> Answer.error(499, "The client has closed the connection");
            case Throwable other -> Failures.of(name(), other);
        };
        if (failure.status() == 503 || failure.status() == 504 || thrown instanceof TaskLostException)
            deployment.refused().incrementAndGet();
        return failure;
    }
}
