package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.core.control.ControlState;
import io.mobula.core.control.DirectoryLeader;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Opaque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which requests share a log entry. */
class DirectoryRequestQueueTest {
    private static final ActorId ACTOR = new ActorId(1, 1);
    private static final ProcessId JOB = ProcessId.driver(1);
    private static final DirectoryRequest STARTED = new DirectoryRequest.ActorStarted(ACTOR, 1);
    private static final DirectoryRequest CREATE = new DirectoryRequest.CreateActor(
            new ActorSpec(
                    ACTOR,
                    JOB,
                    JOB,
                    Optional.empty(),
                    "default",
                    "",
                    "A",
                    Demand.NONE,
                    Optional.empty(),
                    List.of(new ActorSpec.Lane("", 1)),
                    new ActorSpec.Policy(0, 0, Integer.MAX_VALUE, false, 0)),
            Opaque.EMPTY);

    private final DirectoryRequestQueue queue = new DirectoryRequestQueue(new DirectoryLeader(Long.MAX_VALUE));
    private long nowNanos;

    /** Adds the requests, and returns the number of requests in the next entry. */
    private int loggedAfter(DirectoryRequest... requests) {
        for (DirectoryRequest request : requests) queue.ask(UUID.randomUUID(), request, _ -> {});
        int count = queue.next(ControlState.EMPTY, nowNanos)
                .map(batch -> batch.answers().size())
                .orElse(0);
        queue.logged();
        return count;
    }

    private void beginSeries() {
        for (int i = 1; i < DirectoryRequestQueue.SERIES; i++) {
            assertEquals(1, loggedAfter(CREATE));
            assertEquals(1, loggedAfter(STARTED));
        }
        assertEquals(1, loggedAfter(CREATE));
        assertEquals(0, loggedAfter(STARTED));
    }

    @Test
    void actorsThatStartInALoopNeedOneEntryEach() {
        beginSeries();
        assertEquals(2, loggedAfter(CREATE));
        assertEquals(0, loggedAfter(STARTED));
    }

    @Test
    void theLastReportOfASeriesIsLoggedAfterAPause() {
        beginSeries();
        nowNanos += DirectoryRequestQueue.SERIES_PAUSE_NANOS;
        assertEquals(1, loggedAfter());
        assertEquals(1, loggedAfter(CREATE));
        assertEquals(1, loggedAfter(STARTED));
    }

    @Test
    void otherRequestsDoNotWait() {
        beginSeries();
        assertEquals(2, loggedAfter(new DirectoryRequest.EndActor(ACTOR, ActorEnd.KILLED, "it was killed")));
    }

    @Test
    void reportsDoNotWaitWhenManyActorsStartAtOnce() {
        beginSeries();
        assertEquals(3, loggedAfter(CREATE, CREATE));
        assertEquals(1, loggedAfter(STARTED));
    }
}
