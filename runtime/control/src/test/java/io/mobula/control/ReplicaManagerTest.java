package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.control.ReplicaManager.Verdict;
import io.mobula.control.log.ControlLog;
import io.mobula.control.log.LogStatus;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.EntryAnswer;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.Operation;
import io.mobula.core.control.Replica;
import io.mobula.core.message.Demand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ReplicaManagerTest {
    private static final Replica A = new Replica("a/1", "127.0.0.1:11", "127.0.0.1:1");

    private static final class Log implements ControlLog {
        List<Replica> group = List.of(A);

        @Override
        public CompletionStage<EntryAnswer> submit(ControlEntry entry) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletionStage<Void> confirm() {
            return new CompletableFuture<>();
        }

        @Override
        public CompletionStage<Void> change(List<Replica> from, List<Replica> to) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletionStage<Void> transfer(Replica next) {
            return new CompletableFuture<>();
        }

        @Override
        public LogStatus status() {
            return new LogStatus(true, true, 1, A.id(), Optional.of(A), group, 1, Map.of());
        }

        @Override
        public Optional<String> failure() {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    private static ControlState cluster(String... names) {
        ControlState state = ControlState.EMPTY;
        for (int i = 1; i <= names.length; i++) {
            var node = new NodeDescription(names[i - 1], "host", "127.0.0.1:9", "", Demand.NONE, 1);
            String member = "pekko://mobula@127.0.0.1:" + i + "#1";
            state = state.apply(new ControlEntry.NodeJoined(new UUID(1, i), node, NodeRole.WORKER, member))
                    .state();
        }
        return state;
    }

    @Test
    void asksANodeForANewReplicaAfterItsOldOneWasRemoved() {
        var replicas = new ReplicaManager(new Log(), A.contact());
        var former = new Replica("b/1", "127.0.0.1:12", "127.0.0.1:2");
        assertEquals(Verdict.NOT_WANTED, replicas.offered(former, List.of()));
        var growth = new Operation.Change(List.of("b", "c"), List.of());
        replicas.change(new UUID(0, 1), growth, cluster("a", "b", "c"), 0, _ -> {});
        assertEquals(List.of("127.0.0.1:2", "127.0.0.1:3"), List.copyOf(replicas.nodesWithoutOffer()));
    }
}
