package io.mobula.session.keys;

import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.Bodies;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.ShardRequest;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.session.ActorRoute;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import io.mobula.session.state.StateStorage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to a key, ready to be submitted.
 *
 * @param named the user's body, which gives the call its name
 * @param timeoutNanos {@link Long#MAX_VALUE} without a limit
 */
record KeyCall<R extends @Nullable Object>(
        MobulaSession from,
        KeyClient client,
        ShardRequest.InTurn request,
        Body named,
        long timeoutNanos,
        ActorRoute.Submit<R> how) {
    static boolean isStream(ShardRequest request) {
        return request instanceof ShardRequest.Once once
                ? isStream(once.request())
                : request instanceof ShardRequest.Call called && called.body() instanceof Bodies.StreamedCall;
    }

    /** The fields of this call in an outbox, without its id and its sender. They lack a request that cannot be saved. */
    OutboxCallProto.Builder describe() {
        OutboxCallProto.Builder fields = OutboxCallProto.newBuilder()
                .setNamespace(group().namespace())
                .setName(group().name())
                .setKey(request.key())
                .setTimeoutNanos(timeoutNanos)
                .setSavedSend(false);
        if (!isStream(request))
            EntryValues.tryToEncode(request, from)
                    .ifPresent(bytes -> fields.setRequest(bytes)
                            .setLambdaMethod(named.code().name())
                            .setLambdaHash(OutboxCall.lambdaHash(request, CodeHash::ofOwnCode))
                            .setInstructionsHash(OutboxCall.lambdaHash(request, CodeHash::ofLambda)));
        return fields;
    }

    /** This send of a program or a task, in the form that its receiver can keep after a failure, if it has such a form. */
    KeyCall<R> asStoredSend() {
        OutboxCallProto.Builder fields = describe();
        if (!fields.hasRequest()) refuseRefs();
        if (!fields.hasRequest() || fields.getRequest().size() > maxSavedBytes()) return this;
        SavedLambdas.sourceOf(request).ifPresent(source -> fields.setLambdaClass(source.name()));
        return with(new ShardRequest.StoredSend(request.key(), fields.build().toByteArray(), Optional.empty()));
    }

    /** For a send that cannot be saved. If the cause is a value that cannot travel at all, its submit explains that. */
    void refuseRefs() {
        try {
            var _ = StateStorage.of(from.runtime()).encodeState(request);
        } catch (ValueException | CaptureException refusal) {
            if (refusal.code() != ErrorCode.REF_OUTSIDE_MESSAGE) return;
            throw new ValueException(
                    ErrorCode.REF_OUTSIDE_MESSAGE,
                    "A send to %s is saved until it has succeeded, so it cannot hold a ref, a placement group, or an actor that is not detached. Send the ref's value, or make a call and wait for its result"
                            .formatted(group().describe(request.key())),
                    null);
        }
    }

    /** A saved call that never finds room would stop all later calls of its shard to the keys of that name. */
    long maxSavedBytes() {
        return from.runtime().payloads().storeBytes().orElse(Long.MAX_VALUE) / 2;
    }

    GroupName group() {
        return client.group();
    }

    KeyCall<R> with(ShardRequest.InTurn other) {
        return new KeyCall<>(from, client, other, named, timeoutNanos, how);
    }

    /** Failure: {@code KEYS_NOT_DEFINED}. */
    CellRef<R> submit(int level) {
        Body body = Body.of(new ShardRequest.Envelope(request));
        return how.submit(client.route(request.key()), new ActorRoute.Call(from, level, body, named, timeoutNanos));
    }
}
