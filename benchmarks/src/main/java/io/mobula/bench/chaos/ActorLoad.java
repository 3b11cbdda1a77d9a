package io.mobula.bench.chaos;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.error.ActorException;

/** Starts actors, calls each three times, and stops it. */
final class ActorLoad extends Load {
    static final class Adder {
        private long sum;

        long add(long amount) {
            return sum += amount;
        }
    }

    /** Repeats the whole task if its actor dies with a node, because the actor is not restarted and its sum is lost. */
    private static final Retry RETRY_IF_ACTOR_DIES = Retry.times(30).on(ActorException.class);

    private final Mobula mobula;

    ActorLoad(Mobula mobula) {
        super("short actors", 6);
        this.mobula = mobula;
    }

    @Override
    ObjectRef<Long> submit(long index) {
        return mobula.task().retry(RETRY_IF_ACTOR_DIES).submit(() -> threeCalls(Mobula.current(), index));
    }

    private static long threeCalls(Mobula session, long index) {
        var adder = session.actor().maxRestarts(0).start(Adder::new);
        for (int i = 1; i < 3; i++) adder.run(it -> it.add(index));
        long sum = adder.call(it -> it.add(index)).get();
        adder.stop().get();
        return sum;
    }

    @Override
    Long expected(long index) {
        return 3 * index;
    }
}
