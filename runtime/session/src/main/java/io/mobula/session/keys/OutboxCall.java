package io.mobula.session.keys;

import io.mobula.api.ActorAction;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.session.CellRef;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** One call from a key to another. It drops its request and its result at its end, because a turn may make many. Thread safety: any thread. */
final class OutboxCall {
    /** Completes with false if the call could not be sent, was given up with its job, or is a saved send that has failed. */
    final CompletableFuture<Boolean> answered = new CompletableFuture<>();

    private volatile OutboxCallProto fields;
    private volatile @Nullable CellRef<?> open;
    private volatile @Nullable Supplier<Throwable> failure;
    private volatile boolean wasSent;
    private volatile boolean hasThrown;

    OutboxCall(OutboxCallProto fields) {
        this.fields = fields;
    }

    static OutboxCall parse(byte @Nullable [] entry) {
        return new OutboxCall(KeyEntries.parse(OutboxCallProto.parser(), Objects.requireNonNull(entry)));
    }

    /** Zero unless the body is a lambda. Its name alone may mean another lambda in the next version. */
    static long lambdaHash(ShardRequest.InTurn request, ToLongFunction<Body> hash) {
        if (!(request instanceof ShardRequest.Call call)) return 0;
        Body body = Body.of(call.body());
        return body.isLambda() ? hash.applyAsLong(body) : 0;
    }

    /** Whether the decoded request has the lambda that was saved. */
    boolean hasLambdaOf(ShardRequest.InTurn request) {
        return fields.hasInstructionsHash()
                ? fields.getInstructionsHash() == lambdaHash(request, CodeHash::ofLambda)
                : fields.getLambdaHash() == lambdaHash(request, CodeHash::ofOwnCode);
    }

    /** Adds the fields that release bab90e384 did not store. It stored an open {@code run} like a send, so both count as sends. */
    OutboxCall upgraded(ShardRequest.InTurn request) {
        return new OutboxCall(fields.toBuilder()
                .setSavedSend(request instanceof ShardRequest.Call call && call.body() instanceof ActorAction<?>)
                .setInstructionsHash(lambdaHash(request, CodeHash::ofLambda))
                .setLambdaMethod(Questions.nameOf(request).code().name())
                .build());
    }

    ShardRequest.Once once(int level, ShardRequest.InTurn request) {
        Optional<String> hash = Optional.of(fields.getValuesSha256()).filter(_ -> fields.hasValuesSha256());
        return new ShardRequest.Once(fields.getId(), level, request, isSavedSend(), hash);
    }

    /** For a send that has failed before it came into the outbox. */
    void failed(Throwable error) {
        failure = () -> error;
        answered.complete(false);
    }

    boolean isSavedSend() {
        return fields.getSavedSend();
    }

    /** Present if this is a saved send that has failed. The supplier may run code of the user. */
    Optional<Supplier<Throwable>> failure() {
        return Optional.ofNullable(failure);
    }

    OutboxCallProto fields() {
        return fields;
    }

    /** The name of the called key's actors. */
    GroupName group() {
        return new GroupName(fields.getNamespace(), fields.getName());
    }

    boolean wasSent() {
        return wasSent;
    }

    boolean hasThrown() {
        CellRef<?> ref = open; // a waiting thread may see the end first
        return hasThrown || (ref != null && ref.cell.outcome() instanceof Outcome.Failed(Failure.Application _));
    }

    void sent(CellRef<?> ref) {
        wasSent = true;
        open = ref;
        ref.cell.onEnd(outcome -> {
            boolean hasAnswer = !(outcome instanceof Outcome.Failed(Failure.JobEnded _));
            if (hasAnswer && isSavedSend() && outcome instanceof Outcome.Failed(Failure cause)) {
                failure = () -> ref.session().exception(cause, ref.cell);
                hasAnswer = false;
            }
            hasThrown = outcome instanceof Outcome.Failed(Failure.Application _);
            open = null;
            answered.complete(hasAnswer);
            if (hasAnswer) fields = fields.toBuilder().clearRequest().build();
        });
    }

    /** The last first, so that those which have run have no gap (KEY-10). */
    static void cancel(List<OutboxCall> calls) {
        for (OutboxCall call : calls.reversed()) {
            CellRef<?> ref = call.open;
            if (ref != null) ref.cancel();
        }
    }
}
