package io.mobula.tune;

import io.mobula.api.ActorContext;
import io.mobula.api.Mobula;
import io.mobula.api.spi.system.ActorMove;
import io.mobula.run.host.Threads;
import io.mobula.train.group.Drains;

/**
 * Moves a {@link ReportInbox} off a draining node, but only if another node stays. When all nodes go away together,
 * the trials need the inbox for their last checkpoints.
 */
final class InboxMover implements AutoCloseable {
    /** Nodes that go away together begin their drains within this time. */
    private static final long TICK_MILLIS = 1_000;

    private final ActorContext actor = ActorContext.current();
    private final Drains drains = new Drains(Mobula.current());
    private volatile boolean closed;

    /** Call it in the factory of the inbox. */
    void start(ReportInbox inbox) {
        ActorMove move = ActorMove.of(actor);
        move.postponeMove();
        Threads.start(() -> {
            boolean wasEnding = false;
            for (Threads.pause(TICK_MILLIS); !closed; Threads.pause(TICK_MILLIS)) {
                boolean isEnding = actor.isProcessEnding();
                if (wasEnding && isEnding && !drains.stayingNodes().isEmpty()) {
                    move.moveNow();
                    inbox.reset(); // ends the open calls, for which the move waits
                }
                wasEnding = isEnding;
            }
        });
    }

    @Override
    public void close() {
        closed = true;
    }
}
