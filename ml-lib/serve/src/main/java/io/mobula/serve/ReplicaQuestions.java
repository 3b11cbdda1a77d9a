package io.mobula.serve;

import io.mobula.api.ActorCall;
import io.mobula.api.ActorHandle;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The questions of a router to a replica. They do not wait behind requests, and their answers never fail. */
final class ReplicaQuestions {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    private ReplicaQuestions() {}

    static CompletableFuture<Boolean> lives(ActorHandle<Replica> replica) {
        return ask(replica, Replica::lives);
    }

    static CompletableFuture<Boolean> claim(ActorHandle<Replica> replica, long router) {
        return ask(replica, r -> r.claim(router));
    }

    private static CompletableFuture<Boolean> ask(ActorHandle<Replica> replica, ActorCall<Replica, Boolean> question) {
        try {
            return replica.withGroup(Starter.CONTROL)
                    .withTimeout(ANSWER_LIMIT)
                    .<Boolean>call(question)
                    .toCompletableFuture()
                    .exceptionally(_ -> false);
        } catch (RuntimeException refused) {
            return CompletableFuture.completedFuture(false);
        }
    }
}
