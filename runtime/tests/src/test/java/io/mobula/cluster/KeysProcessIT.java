package io.mobula.cluster;

import static io.mobula.cluster.LedgerCaller.KEYS;
import static io.mobula.cluster.LocalCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ActorHandle;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorDiedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Actors by key and saved maps on nodes that are killed, suspended, drained and restarted while programs call them. */
@Tag("slow")
@Timeout(1_200)
class KeysProcessIT {
    private static final boolean LONG = Boolean.getBoolean("tests.long");
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

    private final LedgerHistory history = new LedgerHistory();
    private final Map<String, LedgerCaller> threads = new HashMap<>();
    private final Map<String, LedgerProgram> programs = new HashMap<>();
    private LocalCluster cluster;
    private Mobula mobula;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() throws IOException {
        programs.values().forEach(program -> program.process().destroyForcibly());
        try (var _ = cluster) {
            if (mobula != null) mobula.close();
        }
    }

    @Test
    void historiesAreLinearizableAndNoCallFails() throws Throwable {
        cluster = LocalCluster.start(3, LONG ? 3 : 1, List.of("api.port=off", "executor.spares=0"));
        Path first = LedgerProgram.build(folder.resolve("first.jar"), source -> source);
        survive("the start", () -> startProgram(first, "first"));
        survive("more callers", () -> startThreads("a", "b"));
        for (int round = 0; round < (LONG ? 3 : 1); round++) {
            // The first round spares node-1, because the short test has no other control node.
            String killed = NODES.get((round + 1) % 3);
            String suspended = NODES.get((round + 2) % 3);
            survive("a killed executor", () -> executorOn(suspended).destroyForcibly());
            survive("a killed node", () -> cluster.replace(killed));
            // The executor of a silent node does not hear of its own death, so only the journal keeps it from saving.
            survive("a silent node", () -> suspendUntilDead(suspended, List.of()));
            if (LONG) survive("a suspended machine", () -> suspendUntilDead(killed, List.of(executorOn(killed))));
            if (round == 0) survive("a new version", this::defineNewVersion);
            survive("a drain", () -> CommandLine.run(cluster, 0, "cluster", "restart", "--node", killed));
            survive("a new node", () -> awaitShards(killed, LONG ? 10 : 2));
        }
        survive("a restart of the cluster", this::killAllNodes);

        for (LedgerCaller caller : threads.values()) caller.stop();
        history.check(ledgers());
        assertEquals(KEYS.stream().sorted().toList(), ledgers().keys("key-").toList());
    }

    /** Returns when every caller has reached every key again. */
    private void survive(String what, Executable fault) throws Throwable {
        long beginNanos = System.nanoTime();
        fault.execute();
        long afterNanos = System.nanoTime();
        for (String caller : Stream.concat(threads.keySet().stream(), programs.keySet().stream())
                .toList())
            Until.holds(caller + " goes on after " + what, LIMIT, () -> history.hasAnswers(caller, afterNanos));
        System.out.printf("%5d ms  %s%n", (System.nanoTime() - beginNanos) / 1_000_000, what);
    }

    private ActorsByKey<Ledger> ledgers() {
        return LedgerCaller.ledgers(mobula);
    }

    private void startProgram(Path jar, String name) throws IOException {
        List<String> arguments = List.of(cluster.addresses(), cluster.dir().toString(), name);
        programs.put(name, LedgerProgram.start(LedgerProgram.command(jar, arguments), history));
    }

    /** Leaves the program's output open, so that its last lines are read. */
    private void killProgram(String name) throws InterruptedException {
        LedgerProgram program = programs.remove(name);
        program.process().toHandle().destroyForcibly();
        program.awaitEnd();
    }

    private void startThreads(String... names) {
        mobula = cluster.connect();
        for (String name : names) threads.put(name, new LedgerCaller(mobula, name, history::add));
    }

    /** Finds the executors through keys, about four for each shard. */
    private Map<String, List<Ledger.Place>> places() {
        return mobula
                .getAll(IntStream.range(0, 128)
                        .mapToObj(number -> ledgers().of("probe-" + number).call(Ledger::place))
                        .toList())
                .stream()
                .collect(Collectors.groupingBy(Ledger.Place::node));
    }

    /** Waits until the node has about this many of the 32 shards. */
    private List<Ledger.Place> awaitShards(String node, int shards) throws Exception {
        return Until.value(
                "shards move to " + node,
                LIMIT,
                () -> places().getOrDefault(node, List.of()),
                keys -> keys.size() >= shards * 3);
    }

    private ProcessHandle executorOn(String node) throws Exception {
        return ProcessHandle.of(awaitShards(node, 1).getFirst().pid()).orElseThrow();
    }

    private void suspendUntilDead(String node, List<ProcessHandle> executors) throws Exception {
        awaitShards(node, 1);
        int incarnation = cluster.incarnation(node);
        var suspended = new ArrayList<>(executors);
        suspended.add(cluster.process(node));
        try {
            for (ProcessHandle process : suspended) LocalCluster.signal("STOP", process);
            Until.holds(node + " is declared dead", LIMIT, () -> isAbsent(node));
            Until.holds("its keys have moved", LIMIT, () -> !places().containsKey(node));
        } finally {
            for (ProcessHandle process : suspended) if (process.isAlive()) LocalCluster.signal("CONT", process);
        }
        cluster.awaitReturn(node, incarnation);
    }

    private boolean isAbsent(String node) {
        return mobula.cluster().nodes().stream()
                .noneMatch(present -> present.name().equals(node));
    }

    /** Shards still move to the node that has returned, so some of the old ones change after their successors have started. */
    private void defineNewVersion() throws Exception {
        Path second = LedgerProgram.build(
                folder.resolve("second.jar"),
                source -> source.replace("long hash;", "long hash; int builds;")
                        .replace("return \"first\";", "return \"second \" + ++state.builds;"));
        long beginNanos = System.nanoTime();
        startProgram(second, "second");
        Until.holds("the new version runs", LIMIT, () -> history.hasAnswers("second", beginNanos));
        assertEquals(
                "second 1", ledgers().of(KEYS.getFirst()).call(Ledger::build).get(LIMIT));
        killProgram("first");
    }

    /** Programs end when they lose all nodes, so their open calls may fail. The definition outlives them. */
    private void killAllNodes() throws Exception {
        history.allowFailures();
        var incarnations = new HashMap<String, Integer>();
        for (String node : NODES) incarnations.put(node, cluster.incarnation(node));
        NODES.forEach(cluster::kill);
        killProgram("second");
        for (String node : NODES) cluster.awaitReturn(node, incarnations.get(node));
        mobula.close();
        for (LedgerCaller caller : threads.values()) caller.stop();
        threads.clear();
        startThreads("c", "d");
        assertEquals(
                "second 2", ledgers().of(KEYS.getFirst()).call(Ledger::build).get(LIMIT));
    }

    @Test
    void aLargeSavedMapSurvivesItsNodeAndLeavesNoReplacedFiles() throws Exception {
        int paddingBytes = 100_000;
        cluster = LocalCluster.start(2, List.of("api.port=off", LocalCluster.WITHOUT_EXECUTORS));
        mobula = cluster.connect();
        // The directory spreads two actors over the two nodes.
        ActorHandle<Ledger> actor = Stream.generate(
                        () -> mobula.actor().maxRestarts(-1).maxRetries(5).start(() -> new Ledger(paddingBytes)))
                .limit(2)
                .toList()
                .stream()
                .filter(each -> each.call(Ledger::place).get(LIMIT).node().equals("node-2"))
                .findFirst()
                .orElseThrow();

        var expected = new ArrayList<String>();
        append(actor, expected, () -> {});
        append(actor, expected, () -> cluster.kill("node-2"));
        // For a moment the only other node is dead but still listed, so no file can get its second copy.
        cluster.awaitReturn("node-2", 1);
        append(actor, expected, () -> cluster.kill("node-2"));
        assertEquals(expected, actor.call(Ledger::values).get(LIMIT));

        // More than 900 files were written. Those that a dead life had claimed or a new one has loaded stay for an
        // hour,
        // and so do all files of a node that has just started.
        long mapBytes = (long) Ledger.PADDINGS * paddingBytes;
        System.out.println("files: "
                + Until.value(
                        "replaced files are deleted",
                        LIMIT,
                        () -> sizesOfFiles(cluster.dir().resolve("nodes", "node-1", "durable")),
                        files -> files.getCount() < 100 && files.getSum() < 7 * mapBytes));
    }

    @Test
    void callsThatWaitForAMissingNodeFollowANewVersionAndEndWithARemoval() throws Exception {
        cluster = LocalCluster.start(2, List.of("api.port=off", LocalCluster.WITHOUT_EXECUTORS));
        mobula = cluster.connect();
        ActorsByKey<Ledger> removed = mobula.byKey(Ledger.class, "removed");
        List<ActorsByKey<Ledger>> both = List.of(ledgers(), removed);
        for (ActorsByKey<Ledger> each : both)
            each.define(KeyOptions.DEFAULT.where("node=node-2"), _ -> new Ledger(0))
                    .of("ada")
                    .run(ledger -> ledger.append("first"))
                    .get(LIMIT);
        CommandLine.run(cluster, 0, "drain", "node-2");
        List<ObjectRef<List<String>>> waiting =
                both.stream().map(each -> each.of("ada").call(Ledger::values)).toList();

        ledgers().define(_ -> new Ledger(0));
        assertEquals(List.of("first"), waiting.getFirst().get(LIMIT));
        removed.remove();
        assertThrows(ActorDiedException.class, () -> waiting.getLast().get(LIMIT));
    }

    /** Replaces all paddings, with a fault while half of these calls are open. */
    private void append(ActorHandle<Ledger> actor, List<String> expected, Runnable fault) {
        var answers = new ArrayList<ObjectRef<Ledger.Prefix>>();
        int before = expected.size();
        for (int i = 0; i < Ledger.PADDINGS; i++) {
            String value = "value " + expected.size();
            expected.add(value);
            answers.add(actor.call(ledger -> ledger.append(value)));
        }
        answers.get(Ledger.PADDINGS / 2).get(LIMIT);
        fault.run();
        for (int i = 0; i < Ledger.PADDINGS; i++)
            assertEquals(before + i, answers.get(i).get(LIMIT).size());
    }

    private static LongSummaryStatistics sizesOfFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.mapToLong(file -> file.toFile().length()).summaryStatistics();
        }
    }
}
