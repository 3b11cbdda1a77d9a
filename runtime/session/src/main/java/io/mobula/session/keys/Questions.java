package io.mobula.session.keys;

import io.mobula.api.ActorAction;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.ShardRequest;
import io.mobula.api.spi.Unlisted;
import io.mobula.core.keys.Levels;
import io.mobula.session.ActorRoute;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import org.jspecify.annotations.Nullable;

/** Sends Mobula's own requests to shards. */
final class Questions {
    private Questions() {}

    static <R extends @Nullable Object> CellRef<R> ask(MobulaSession from, ActorRoute route, ShardRequest request) {
        return send(from, route, Levels.QUESTIONS, request);
    }

    static <R extends @Nullable Object> CellRef<R> send(
            MobulaSession from, ActorRoute route, int lane, ShardRequest request) {
        return route.submit(call(from, lane, request, Long.MAX_VALUE));
    }

    static ActorRoute.Call call(MobulaSession from, int lane, ShardRequest request, long timeoutNanos) {
        return new ActorRoute.Call(
                from, lane, Body.of(new ShardRequest.Envelope(request)), nameOf(request), timeoutNanos);
    }

    static Body nameOf(ShardRequest request) {
        return switch (request) {
            case ShardRequest.Call call -> Body.of(call.body());
            case ShardRequest.Fire _ -> Names.TIMER;
            case ShardRequest.StoredSend _ -> Names.SEND;
            case ShardRequest.Delete _, ShardRequest.DeleteNow _ -> Names.DELETION;
            default -> Names.QUESTION;
        };
    }

    /**
     * Lists of tasks name a call after its method. These methods never run. They stay, because the id of a call from a
     * key contains the name of its method (ADR 101).
     */
    private interface Names {
        Body TIMER = Body.of((ActorAction<Names>) Names::onTimer);
        Body SEND = Body.of((ActorAction<Names>) Names::savedSend);
        Body DELETION = Body.of((ActorAction<Names>) Names::delete);
        Body QUESTION = Body.of((ActorAction<Names>) Names::askShard);

        void onTimer();

        void savedSend();

        void delete();

        @Unlisted
        void askShard();
    }
}
