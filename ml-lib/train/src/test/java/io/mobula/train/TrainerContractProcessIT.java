package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.api.spi.NodeSockets;
import io.mobula.cluster.SharedTestCluster;
import io.mobula.train.collective.Endpoint;
import io.mobula.train.collective.Hub;
import io.mobula.train.collective.Op;
import io.mobula.train.collective.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests on a cluster of processes. They share a session, because each new one starts a JVM. */
@ExtendWith(SharedTestCluster.class)
class TrainerContractProcessIT extends TrainerContract {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private static Mobula session;

    @BeforeAll
    static void useSession(Mobula shared) {
        session = shared;
    }

    @Override
    Mobula connect() {
        return session;
    }

    @Override
    void disconnect(Mobula shared) {}

    @Test
    void ranksOnTwoNodesContinueAfterAFailureToTheResultOfOneNode(@TempDir Path folder) throws IOException {
        String crash = Files.createFile(folder.resolve("crash")).toString();
        TrainLoop<double[]> loop = worker -> descend(worker, 10, Path.of(crash));
        Trainer trainer = Trainer.workers(2)
                .resources(Resources.cpus(0.1))
                .retry(Retry.times(1).backoff(Duration.ofMillis(1), 1));

        Result<double[]> apart = trainer.strategy(Strategy.STRICT_SPREAD).fit(session, "apart", loop);
        Result<double[]> together = trainer.strategy(Strategy.STRICT_PACK).fit(session, "together", loop);

        assertEquals(List.of(1, 0), List.of(apart.restarts(), together.restarts()));
        assertArrayEquals(together.value(), apart.values().getLast());
        assertEquals(together.reports(), apart.reports());
    }

    /** The ranks of one machine use Unix sockets, so this test hides those sockets. */
    @Test
    void ranksConnectWithTheCertificatesOfTheirNodes() {
        Token token = Token.random();
        List<ActorHandle<Hub>> hubs = Stream.of("node-1", "node-2")
                .map(node -> session.actor()
                        .onNode(node)
                        .start(() -> Hub.open(node, "127.0.0.1", token, NodeSockets.of(Mobula.current()))))
                .toList();
        List<Endpoint> all = hubs.stream()
                .map(hub -> hub.call(Hub::endpoint).get())
                .map(at -> new Endpoint(at.name(), at.process(), at.machine(), Optional.empty(), at.host(), at.port()))
                .toList();

        List<ObjectRef<Double>> sums = Stream.of(0, 1)
                .map(rank -> hubs.get(rank).call(hub -> {
                    double[] values = {rank + 1};
                    var member = hub.join(rank, all, LIMIT, LIMIT);
                    member.collective().allReduce(values, Op.SUM);
                    member.end();
                    return values[0];
                }))
                .toList();

        for (ObjectRef<Double> sum : sums) assertEquals(3, sum.get());
        hubs.forEach(ActorHandle::kill);
    }
}
