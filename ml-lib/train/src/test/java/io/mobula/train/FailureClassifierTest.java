package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Retry;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.PlacementException;
import io.mobula.api.error.SessionException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.train.collective.CollectiveException;
import io.mobula.train.collective.CollectiveException.Reason;
import io.mobula.train.collective.CollectiveFailures;
import io.mobula.train.core.Failure;
import io.mobula.train.core.Failure.Kind;
import io.mobula.train.core.Failure.Remedy;
import java.io.FileNotFoundException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FailureClassifierTest {
    private static final Retry IO = Retry.times(1).on(IOException.class);

    private static Failure of(MobulaException error, Retry retry) {
        return FailureClassifier.ofRank(1, "rank 1 (node-2)", error, retry);
    }

    private static TaskFailedException thrown(Throwable cause) {
        return new TaskFailedException(ErrorCode.TASK_FAILED, "run failed", cause);
    }

    @Test
    void theLoopsExceptionIsRetriedIfItIsNamed() {
        Failure named = of(thrown(new FileNotFoundException("weights.bin")), IO);
        assertEquals("rank 1 (node-2) failed: java.io.FileNotFoundException: weights.bin", named.text());
        assertEquals(Remedy.RESTART, named.remedy());
        assertEquals(Remedy.NONE, of(thrown(new IllegalStateException()), IO).remedy());
        assertEquals(
                Remedy.RESTART,
                of(thrown(new IllegalStateException()), Retry.times(1)).remedy());
    }

    private static final class Advising extends RuntimeException implements RestartAdvice {
        private static final long serialVersionUID = 1L;

        Advising(String message) {
            super(message);
        }

        @Override
        public boolean restartMayHelp() {
            return "temporary".equals(getMessage());
        }
    }

    @Test
    void anExceptionThatAdvisesAgainstARestartIsRetriedOnlyIfItsOwnClassIsNamed() {
        var lasting = new Advising("lasting");
        Failure failure = of(thrown(lasting), Retry.times(3));
        assertEquals(Remedy.NONE, failure.remedy());
        assertEquals("A restart would not help", FailureClassifier.advice(failure, lasting));
        assertEquals(
                Remedy.NONE,
                of(thrown(lasting), Retry.times(3).on(RuntimeException.class)).remedy());
        assertEquals(
                Remedy.RESTART,
                of(thrown(lasting), Retry.times(3).on(Advising.class)).remedy());
        assertEquals(
                Remedy.RESTART,
                of(thrown(new Advising("temporary")), Retry.times(3)).remedy());
        assertEquals(Remedy.NONE, of(thrown(new Advising("temporary")), IO).remedy());
    }

    @Test
    void aDeadWorkerIsRetriedWhateverTheRetryNames() {
        Failure dead = of(new ActorDiedException(ErrorCode.ACTOR_DIED, "node-2 died", null), IO);
        assertEquals("rank 1 (node-2) was lost: node-2 died", dead.text());
        assertEquals(Remedy.REGROUP, dead.remedy());
        assertEquals(Kind.PRIMARY, dead.kind());
    }

    @Test
    void aGroupThatHadRoomOnceMayHaveItAgain() {
        var refused = new PlacementException(ErrorCode.PLACEMENT_INFEASIBLE, "no such node", null);
        assertEquals(Remedy.NONE, FailureClassifier.ofPlacement(refused, 1).remedy());
        assertEquals(Remedy.RESTART, FailureClassifier.ofPlacement(refused, 2).remedy());
    }

    @Test
    void aClosedSessionIsNotRetried() {
        assertEquals(
                Remedy.NONE,
                of(new SessionException(ErrorCode.SESSION_CLOSED, "closed", null), IO)
                        .remedy());
    }

    @Test
    void aRankThatSufferedIsNotTheCauseEvenIfTheLoopWrapsWhatItGot() {
        var wrapped = new IllegalStateException("step failed", CollectiveException.aborted("rank 0 (node-1) failed"));
        assertEquals(Kind.COLLATERAL, of(thrown(wrapped), IO).kind());
    }

    @Test
    void aRankThatOnlyHeardOfALostConnectionIsALessLikelyCauseThanTheRankThatSawIt() {
        Failure saw = of(thrown(CollectiveFailures.of(Reason.PEER_LOST, "connection reset")), IO);
        Failure heard = of(thrown(CollectiveFailures.of(Reason.PEER_LEFT, "rank 0 failed")), IO);
        assertTrue(saw.kind().compareTo(heard.kind()) > 0);
        assertEquals(Remedy.REGROUP, saw.remedy());
    }

    @Test
    void aLoopThatRanOutOfMemoryIsRetriedOnlyIfThatErrorIsNamed() {
        var error =
                new TaskFailedException(ErrorCode.OUT_OF_MEMORY, "run failed", new OutOfMemoryError("Java heap space"));
        assertEquals(
                "rank 1 (node-2) ran out of memory: Java heap space",
                of(error, IO).text());
        assertEquals(Remedy.NONE, of(error, Retry.times(3)).remedy());
        assertEquals(Remedy.NONE, of(error, Retry.times(3).on(Throwable.class)).remedy());
        assertEquals(
                Remedy.RESTART,
                of(error, Retry.times(3).on(OutOfMemoryError.class)).remedy());
    }

    @Test
    void aRankThatFoundNoGroupIsNotTheCauseAndIsRestarted() {
        Failure failure = of(thrown(CollectiveFailures.of(Reason.NOT_JOINED, "rank 0 did not connect")), IO);
        assertEquals(Kind.COLLATERAL, failure.kind());
        assertEquals(Remedy.RESTART, failure.remedy());
    }

    @Test
    void aGroupThatLostANodeAfterItsReservationIsFormedAgain() {
        var removed = new PlacementException(ErrorCode.GROUP_REMOVED, "node-2 died", null);
        assertEquals(Remedy.REGROUP, FailureClassifier.ofPlacement(removed, 1).remedy());
    }
}
