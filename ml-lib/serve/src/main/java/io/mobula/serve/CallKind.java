package io.mobula.serve;

import io.mobula.api.ActorCall;
import io.mobula.api.ActorHandle;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.StreamBuffer;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.Providers;
import io.mobula.serve.Batches.Repeat;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.openapi.OpenApiDocument;
import io.mobula.serve.routing.StreamRelay;
import io.mobula.serve.server.Forwarding;
import io.mobula.serve.server.ServerRelay;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The kinds of calls to a replica. Each kind builds the call from the requests of a {@link io.mobula.serve.core.BatchGroup}, and splits its result into their answers. Requests of equal kinds may share a call. */
sealed interface CallKind {
    /**
     * Sends one call to the replica.
     *
     * @param items the content of the requests, oldest first
     */
    Sent send(ActorHandle<Replica> replica, List<Object> items);

    /** Splits the result of the call into one answer for each item, in the same order. An item that failed has a {@link Batches.Failure}. */
    default List<?> answers(@Nullable Object result) {
        return Collections.singletonList(result);
    }

    /** A call that is under way. */
    record Sent(CompletableFuture<?> result, Runnable cancel) {
        static Sent of(ObjectRef<?> call) {
            return new Sent(call.toCompletableFuture(), call::cancel);
        }

        static Sent of(ObjectRef<?> call, Executor writer) {
            return new Sent(Providers.get().future(call, writer), call::cancel);
        }
    }

    /**
     * A request to a route.
     *
     * @param writer see {@link io.mobula.serve.http.Exchange#writer}
     */
    record HttpItem(RouteRequest request, Executor writer) {}

    /**
     * An inference request of HTTP.
     *
     * @param headerBytes the length of the JSON at the start of the body
     */
    @SuppressWarnings("ArrayRecordComponent") // bytes are handed over, never compared
    record InferItem(int headerBytes, byte[] body, Executor writer) {}

    /** A call with a single {@link HttpItem}, for the route with this method and path. */
    record SingleHttp(String route) implements CallKind {
        @Override
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            var item = (HttpItem) items.getFirst();
            String name = route;
            RouteRequest request = item.request();
            return Sent.of(replica.call(r -> r.serve(name, request)), item.writer());
        }
    }

    /** A call with a single {@link InferItem}. */
    record HttpInfer() implements CallKind {
        @Override
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            var item = (InferItem) items.getFirst();
            int headerBytes = item.headerBytes();
            byte[] body = item.body();
            return Sent.of(replica.call(r -> r.serveInference(headerBytes, body)), item.writer());
        }
    }

    /** A call for the OpenAPI document. Its only item is an {@link OpenApiDocument.Access}. */
    record Describe() implements CallKind {
        @Override
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            var access = (OpenApiDocument.Access) items.getFirst();
            return Sent.of(replica.call(r -> r.describe(access)));
        }
    }

    /** A call with an HTTP request whose answer streams. Its only item is a {@link StreamRelay}. */
    record StreamedHttp(String route) implements CallKind {
        /** Small, so that a model does not compute far ahead of a client that may leave. */
        private static final StreamBuffer BUFFER = new StreamBuffer(32, Bytes.mebi(1));

        @Override
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            var relay = (StreamRelay) items.getFirst();
            String name = route;
            RouteRequest request = relay.request();
            return relayed(relay, replica.<Object>stream(BUFFER, (r, out) -> r.serveStream(name, request, out)));
        }

        private static Sent relayed(StreamRelay relay, ObjectStream<Object> elements) {
            return new Sent(relay.start(elements), () -> relay.cancel(elements));
        }
    }

    /** A call with a request for the replica's server. Its only item is a {@link ServerRelay}. */
    record Forwarded() implements CallKind {
        @Override
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            var relay = (ServerRelay) items.getFirst();
            Forwarding how = relay.how();
            RouteRequest request = relay.request();
            long socket = ThreadLocalRandom.current().nextLong();
            ObjectStream<Object> elements =
                    replica.<Object>stream(StreamedHttp.BUFFER, (r, out) -> r.forward(how, request, socket, out));
            Predicate<byte[]> toSocket = bytes -> toSocket(replica.withTimeout(relay.timeout()), socket, bytes);
            return new Sent(relay.start(elements, toSocket), () -> relay.cancel(elements));
        }

        private static boolean toSocket(ActorHandle<Replica> replica, long socket, byte[] bytes) {
            return replica.withGroup(Starter.SOCKETS)
                    .call(r -> r.sendToSocket(socket, bytes))
                    .get();
        }
    }

    /** A call with HTTP requests to a batched route. */
    record BatchedHttp(String route, Repeat repeat) implements CallKind {
        @Override
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            String name = route;
            Repeat allowed = repeat;
            var requests = new ArrayList<RouteRequest>(items.size());
            for (Object item : items) requests.add(((HttpItem) item).request());
            return Sent.of(
                    replica.call(r -> r.serveBatch(name, requests, allowed)), ((HttpItem) items.getFirst()).writer());
        }

        @Override
        public List<?> answers(@Nullable Object result) {
            return list(result);
        }
    }

    /** A call with an inference request of gRPC. Its only item is the bytes of the message. */
    record GrpcInfer() implements CallKind {
        @Override
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            byte[] message = (byte[]) items.getFirst();
            return Sent.of(replica.call(r -> r.serveGrpc(message)));
        }
    }

    /** A call with requests to a batched model. Each item is an {@link InferItem}, or the bytes of a message of gRPC. */
    record BatchedInfer(Repeat repeat) implements CallKind {
        @Override
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            Repeat allowed = repeat;
            var calls = new ArrayList<InferCalls.Call>(items.size());
            for (Object item : items)
                calls.add(
                        item instanceof InferItem http
                                ? new InferCalls.Call(OptionalInt.of(http.headerBytes()), http.body())
                                : new InferCalls.Call(OptionalInt.empty(), (byte[]) item));
            return Sent.of(replica.call(r -> r.serveInferences(calls, allowed)));
        }

        @Override
        public List<?> answers(@Nullable Object result) {
            return list(result);
        }
    }

    /** A call through {@link Handle#call}. Its only item is the user's function. */
    record HandleCall() implements CallKind {
        @Override
        @SuppressWarnings("unchecked") // the handle's type has checked it
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            var call = (ActorCall<Object, Object>) items.getFirst();
            return Sent.of(replica.call(r -> r.invoke(call)));
        }
    }

    /** A call with items of {@link Handle#callBatched}. Two are equal if they call the same method; comparing the code suffices, because the method captures no values. */
    record HandleBatch(BodyCode code, Route<Object, List<Object>, List<Object>> method, Repeat repeat)
            implements CallKind {
        @Override
        public Sent send(ActorHandle<Replica> replica, List<Object> items) {
            Route<Object, List<Object>, List<Object>> on = method;
            Repeat allowed = repeat;
            var inputs = new ArrayList<>(items);
            return Sent.of(replica.call(r -> r.invokeBatch(on, inputs, allowed)));
        }

        @Override
        public List<?> answers(@Nullable Object result) {
            return list(result);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof HandleBatch that && code.equals(that.code);
        }

        @Override
        public int hashCode() {
            return code.hashCode();
        }
    }

    private static List<?> list(@Nullable Object result) {
        if (result instanceof List<?> answers) return answers;
        throw new IllegalStateException("The replica did not answer a batch with a list of results");
    }
}
