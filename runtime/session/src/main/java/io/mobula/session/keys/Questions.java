package io.mobula.session.keys;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.ShardRequest;
import io.mobula.session.ActorRoute;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import org.jspecify.annotations.Nullable;

/** Sends Mobula's own requests to shards. */
final class Questions {
    private Questions() {}

    static <R extends @Nullable Object> CellRef<R> ask(MobulaSession from, ActorRoute route, ShardRequest request) {
        return send(from, route, ShardActors.QUESTIONS, request);
    }

    static <R extends @Nullable Object> CellRef<R> send(
            MobulaSession from, ActorRoute route, int lane, ShardRequest request) {
        Body body = Body.of(new ShardRequest.Envelope(request));
        return route.submit(new ActorRoute.Call(from, lane, body, body, Long.MAX_VALUE));
    }
}
