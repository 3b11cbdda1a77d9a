package io.mobula.session.keys;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.ShardRequest;
import io.mobula.session.ActorRoute;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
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
