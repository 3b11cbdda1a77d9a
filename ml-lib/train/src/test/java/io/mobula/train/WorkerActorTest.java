package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.NodeSockets;
import io.mobula.train.checkpoint.CheckpointFormat;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.collective.CollectiveException;
import io.mobula.train.collective.Token;
import io.mobula.train.group.Hosts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A thread that has run a rank is used for other work afterwards, so its interrupt flag must be clear. */
@Timeout(60)
class WorkerActorTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Token TOKEN = Token.random();

    @Test
    void anAbortWhileTheGroupComesTogetherInterruptsNobodyElse() throws Exception {
        try (var mobula = Mobula.connect(ConnectOptions.embedded());
                var self = new WorkerActor("node-1", Hosts.LOOPBACK, TOKEN, NodeSockets.PLAIN);
                var absent = new WorkerActor("node-2", Hosts.LOOPBACK, TOKEN, NodeSockets.PLAIN)) {
            var assignment = new Assignment(
                    new RankLayout("lonely", 1, 0, List.of("node"), List.of("host")),
                    0,
                    List.of(self.endpoint(), absent.endpoint()),
                    new Assignment.From(0, Optional.empty()),
                    CheckpointFormat.standard(),
                    Checkpoints.Scope.RANK_0,
                    new Assignment.Limits(LONG, LONG),
                    mobula.start(Mailbox::new),
                    Resources.cpus(1));
            Thread aborter = Thread.ofVirtual().start(() -> {
                while (self.rankPosition().stack().isEmpty()) Thread.onSpinWait();
                self.abort("rank 1 is gone");
            });
            assertThrows(CollectiveException.class, () -> self.run(assignment, worker -> 0));
            assertFalse(Thread.interrupted());
            aborter.join();
            self.abort("rank 1 is still gone");
            assertFalse(Thread.interrupted());
            assertEquals(
                    CollectiveException.Reason.ABORTED,
                    assertThrows(CollectiveException.class, () -> self.run(assignment, worker -> 0))
                            .reason());
        }
    }
}
