package io.mobula.train.group;

import io.mobula.api.error.MobulaException;
import io.mobula.api.error.SessionException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.resource.PlacementGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches for room for another worker of an elastic group while its loops run. That room stays
 * reserved until the watch is closed.
 *
 * <p>Thread safety: one thread, beside its own, which waits for the reservations.
 */
public final class ResizeWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ResizeWatch.class);
    private static final Duration LOOK = Duration.ofMillis(200);
    /** The pause between requests for room doubles up to this many looks. More capacity ends it at once. */
    private static final int MOST_LOOKS = 150;

    private final GroupRoom room;
    private final List<String> ranks;
    private final Thread thread;
    private volatile Optional<String> growth = Optional.empty();

    /** @param ranks the nodes of the ranks */
    public ResizeWatch(GroupRoom room, List<String> ranks) {
        this.room = room;
        this.ranks = ranks;
        this.thread = Thread.ofVirtual().name("train-room").unstarted(this::seekRoom);
    }

    /** Begins to ask for room. Called after a checkpoint, because a loop without any would never use the room. */
    public void allowGrowth() {
        if (thread.getState() == Thread.State.NEW
                && ranks.size() < room.settings().size().most()) thread.start();
    }

    /** Why the group should change, as a sentence without its full stop. */
    public Optional<String> reason() {
        return growth;
    }

    private void seekRoom() {
        try {
            PlacementGroup spare = awaitSpare();
            try (spare) {
                growth = Optional.of("there is room for more workers");
                new CountDownLatch(1).await();
            }
        } catch (InterruptedException | WaitInterruptedException | SessionException ended) {
            // The attempt is over.
        } catch (MobulaException e) {
            LOG.warn("Training run {} cannot grow in this attempt: {}", room.run(), e.getMessage());
        }
    }

    private PlacementGroup awaitSpare() throws InterruptedException {
        for (int looks = 1; ; looks = Math.min(MOST_LOOKS, 2 * looks)) {
            int ceiling = room.ceiling();
            Optional<PlacementGroup> spare = ceiling > ranks.size() ? room.trySpare(ranks) : Optional.empty();
            if (spare.isPresent()) return spare.get();
            for (int look = 0; look < looks && room.ceiling() == ceiling; look++) Thread.sleep(LOOK);
        }
    }

    /** Returns when the spare room is released, so that the next reservation finds it. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
