package io.mobula.node;

import io.mobula.control.client.ControlClient;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.journal.JournalExports;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Reads the control log from this node's replica, once that has caught up with the leader. */
record NewestControlState(ControlClient control) implements JournalExports.ControlLog {
    /** Short, because the journal's writers wait meanwhile. */
    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(10);

    @Override
    public byte[] newestState() throws IOException {
        if (!(control.operate(new Operation.Report()).toCompletableFuture().join()
                instanceof OperationAnswer.Reported report))
            throw new IOException("the leader of the control log has refused a report");
        long entry = report.keepers().stream()
                .filter(OperationAnswer.Keeper::leads)
                .findFirst()
                .orElseThrow()
                .applied();
        for (long end = System.nanoTime() + CATCH_UP_LIMIT.toNanos();
                System.nanoTime() - end < 0;
                LockSupport.parkNanos(PAUSE.toNanos())) {
            Optional<byte[]> state = control.journal().flatMap(log -> log.controlState(entry));
            if (state.isPresent()) return state.get();
        }
        throw new IOException("its replica of the control log is behind. See `mobula cluster control status`");
    }
}
