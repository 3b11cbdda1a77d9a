package io.mobula.serve;

import io.mobula.serve.Batches.Repeat;
import io.mobula.serve.endpoint.GrpcInferences;
import io.mobula.serve.grpc.InferMessages;
import io.mobula.serve.http.Answer;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.InferBatch;
import io.mobula.serve.infer.InferDecoder;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.replica.DecodingMemory;
import io.mobula.serve.replica.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Answers inference requests of HTTP and gRPC in a replica. If the model takes batches, it gets the requests that fit together as one. */
record InferCalls(InferenceRoute route, Repeat repeat) {
    /**
     * One request as the client has sent it.
     *
     * @param headerBytes the length of the JSON at the start of an HTTP body; empty for a message of gRPC
     */
    @SuppressWarnings("ArrayRecordComponent") // bytes are handed over, never compared
    record Call(OptionalInt headerBytes, byte[] bytes) {}

    /** A request that is not decoded yet. */
    private record Received(int index, Call call, @Nullable InferMessages message) {
        long decodedBytes() {
            if (message != null) return message.decodedBytes();
            return DecodingMemory.decodedBytes(
                    call.bytes, Math.clamp(call.headerBytes.orElseThrow(), 0, call.bytes.length));
        }
    }

    private record Asked(Received received, InferDecoder.Decoded decoded) {}

    /** Returns an answer for each call, in the same order. */
    List<Answer> answer(List<Call> calls) throws InterruptedException {
        var answers = new Answer[calls.size()];
        var waiting = new ArrayList<Received>();
        long waitingBytes = 0;
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            try {
                var next = new Received(i, call, call.headerBytes.isEmpty() ? new InferMessages(call.bytes) : null);
                long bytes = next.decodedBytes();
                if (!DecodingMemory.OF_PROCESS.canHold(bytes)) {
                    answers[i] = ReplicaRoutes.tooLarge(bytes);
                    continue;
                }
                if (!DecodingMemory.OF_PROCESS.canHold(waitingBytes + bytes)) {
                    run(waiting, waitingBytes, answers);
                    waiting.clear();
                    waitingBytes = 0;
                }
                waiting.add(next);
                waitingBytes += bytes;
            } catch (BadRequest malformed) {
                answers[i] = Failures.of(route.model(), malformed);
            }
        }
        run(waiting, waitingBytes, answers);
        return List.of(answers);
    }

    private void run(List<Received> calls, long decodedBytes, Answer[] answers) throws InterruptedException {
        try (var _ = DecodingMemory.OF_PROCESS.take(decodedBytes)) {
            var good = new ArrayList<Asked>();
            for (Received one : calls) {
                try {
                    good.add(new Asked(one, decode(one)));
                } catch (RuntimeException refused) {
                    answers[one.index] = Failures.of(route.model(), refused);
                }
            }
            List<InferRequest> requests =
                    good.stream().map(one -> one.decoded.request()).toList();
            for (List<Integer> group : groups(requests)) {
                List<@Nullable Object> results = new Batches(this::infer, repeat)
                        .run(group.stream().map(requests::get).toList());
                for (int i = 0; i < group.size(); i++) {
                    Asked asked = good.get(group.get(i));
                    answers[asked.received.index] = encode(asked, Objects.requireNonNull(results.get(i)));
                }
            }
        }
    }

    private InferDecoder.Decoded decode(Received one) {
        if (one.message != null) return one.message.request(route.signature());
        return InferDecoder.decode(one.call.bytes, one.call.headerBytes.orElseThrow(), route.signature());
    }

    /** During an update, a version that takes no batches may get one. */
    private List<List<Integer>> groups(List<InferRequest> requests) {
        if (route.batched()) return InferBatch.groups(requests);
        return IntStream.range(0, requests.size()).mapToObj(List::of).toList();
    }

    private List<InferResponse> infer(List<Object> group) throws Exception {
        List<InferRequest> requests =
                group.stream().map(InferRequest.class::cast).toList();
        InferResponse response = route.infer(InferBatch.join(requests));
        return route.batched() ? InferBatch.split(requests, response) : List.of(response);
    }

    private Answer encode(Asked asked, Object result) {
        if (result instanceof Batches.Failure(Throwable thrown)) return Failures.of(route.model(), thrown);
        var response = (InferResponse) result;
        return Failures.answered(
                route.model(),
                () -> asked.received.message == null
                        ? route.answer(asked.decoded, response)
                        : GrpcInferences.message(InferMessages.response(
                                route.model(), route.signature().version(), asked.decoded, response)));
    }
}
