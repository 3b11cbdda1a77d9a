package io.mobula.session.keys;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.session.CellRef;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One call from a key to another. It drops its request and its result at its end, because a turn may make many. Thread safety: any thread. */
final class OutboxCall {
    /** Completes with false if the call could not be sent, or was given up with its job. */
    final CompletableFuture<Boolean> answered = new CompletableFuture<>();

    private volatile OutboxCallProto fields;
    private volatile @Nullable CellRef<?> open;

    OutboxCall(OutboxCallProto fields) {
        this.fields = fields;
    }

    static OutboxCall parse(byte @Nullable [] entry) {
        return new OutboxCall(KeyEntries.parse(OutboxCallProto.parser(), Objects.requireNonNull(entry)));
    }

    /** Zero unless the body is a lambda. Its name alone may mean another lambda in the next version. */
    static long lambdaHash(ShardRequest.InTurn request) {
        if (!(request instanceof ShardRequest.Call call)) return 0;
        Body body = Body.of(call.body());
        return body.isLambda() ? CodeHash.ofOwnCode(body) : 0;
    }

    OutboxCallProto fields() {
        return fields;
    }

    /** The name of the called key's actors. */
    GroupName group() {
        return new GroupName(fields.getNamespace(), fields.getName());
    }

    void sent(CellRef<?> ref) {
        open = ref;
        ref.cell.onEnd(outcome -> {
            boolean hasAnswer = !(outcome instanceof Outcome.Failed(Failure.JobEnded _));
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
