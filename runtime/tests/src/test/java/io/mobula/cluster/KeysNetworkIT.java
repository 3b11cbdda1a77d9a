package io.mobula.cluster;

import static io.mobula.cluster.LedgerCaller.KEYS;
import static io.mobula.cluster.LedgerCaller.ledgers;
import static io.mobula.cluster.NetworkCluster.LIMIT;
import static io.mobula.cluster.NetworkCluster.name;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the histories of actors by key while a control node is cut off, together with its keys and a caller. Each of the
 * three nodes has its turn, so the leaders of the control log and of the journal are cut off too.
 */
@OnRoutedNetwork
class KeysNetworkIT {
    /** The caller in this JVM. It always reaches the majority, so none of its calls may fail. */
    private static final String OUTSIDE = "outside";

    private final LedgerHistory history = new LedgerHistory();
    private NetworkCluster cluster;
    private Mobula mobula;

    @AfterEach
    void stop() {
        try (var _ = cluster) {
            if (mobula != null) mobula.close();
        }
    }

    @Test
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void historiesAreLinearizableAcrossPartitions(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir)
            throws Exception {
        cluster = NetworkCluster.start(dir, 3, 3, "api.port=off", "executor.spares=0");
        mobula = cluster.connect(1);
        RoutedNetwork network = cluster.network();
        Path jar = LedgerProgram.build(dir.resolve("ledgers.jar"), source -> source);
        LedgerProgram first = startProgram(jar, 2);
        var outside = new LedgerCaller(mobula, OUTSIDE, history::add);

        partition(2, first, () -> network.isolate(2));

        // This JVM still reaches the node, and so both the old and the new copy of each of its keys.
        partition(3, startProgram(jar, 3), () -> List.of(1, 2).forEach(other -> network.cut(3, other)));

        partition(1, startProgram(jar, 1), () -> network.isolate(1));

        outside.stop();
        history.check(ledgers(mobula));
    }

    /** The program runs on the node's host, and its caller has the node's name. */
    private LedgerProgram startProgram(Path jar, int node) throws Exception {
        List<String> arguments = List.of(cluster.address(node), cluster.dir().toString(), name(node));
        var program = LedgerProgram.start(cluster.host(node).running(LedgerProgram.command(jar, arguments)), history);
        awaitAnswers(name(node));
        return program;
    }

    private void partition(int node, LedgerProgram inside, Runnable cut) throws Exception {
        awaitKeysOn(node);
        awaitAnswers(name(node));
        history.allowFailuresOf(name(node)); // the majority may declare the program dead

        cut.run();
        long cutNanos = System.nanoTime();
        awaitAnswers(OUTSIDE);
        System.out.printf(
                "%5d ms  all keys answer without %s%n", (System.nanoTime() - cutNanos) / 1_000_000, name(node));
        assertEquals(0, history.countAnswers(name(node), cutNanos), "answers without a majority");

        cluster.heal();
        awaitKeysOn(node);
        awaitAnswers(OUTSIDE);
        inside.process().getOutputStream().close();
        inside.awaitEnd();
    }

    private void awaitAnswers(String caller) throws Exception {
        long nowNanos = System.nanoTime();
        Until.holds(caller + " reaches every key", LIMIT, () -> history.hasAnswers(caller, nowNanos));
    }

    private void awaitKeysOn(int node) throws Exception {
        Until.holds(
                name(node) + " has keys",
                LIMIT,
                () -> KEYS.stream()
                        .map(key -> ledgers(mobula).of(key).call(Ledger::place).get(LIMIT))
                        .anyMatch(place -> place.node().equals(name(node))));
    }
}
