package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Restorable;
import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.call.TestPorts;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.node.NodeDaemon;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the captured values of detached actors outlive the program, its nodes and the whole cluster. Two nodes in one JVM. */
class DurableClusterIT {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
    private static final int SIZE = 3_000_000;
    private static final List<String> NAMES = List.of("node-1", "node-2");

    @TempDir
    Path place;

    private final UUID cluster = UUID.randomUUID();
    private final Map<String, NodeDaemon> nodes = new TreeMap<>();
    private int pekkoPort;
    private int raftPort;

    /** A value with a ref inside. */
    static final class Half {
        private final ObjectRef<byte[]> other;
        private final byte[] own;

        Half(ObjectRef<byte[]> other, byte[] own) {
            this.other = other;
            this.own = own;
        }
    }

    static final class Summer {
        private final long sum;

        Summer(long sum) {
            this.sum = sum;
        }

        long sum() {
            return sum;
        }
    }

    private static byte[] bytes(int seed) {
        var bytes = new byte[SIZE];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    static long sum(byte[] bytes) {
        long sum = 0;
        for (byte each : bytes) sum += each;
        return sum;
    }

    private void start(String name) {
        boolean keeper = name.equals(NAMES.getFirst());
        nodes.put(
                name,
                NodeDaemon.startWithoutExecutors(MobulaConfig.load(ConfigSources.none()
                        .withOverrides(List.of(
                                "cluster.id=" + cluster,
                                "cluster.token-file=" + place.resolve("token"),
                                "node.name=" + name,
                                "node.host=127.0.0.1",
                                "node.port=0",
                                "node.unix-socket=off",
                                "node.cpus=2",
                                "node.data-dir=" + place.resolve(name),
                                "control.nodes=[\"node-1@127.0.0.1:" + pekkoPort + ":" + raftPort + "\"]",
                                "control.pekko-port=" + (keeper ? pekkoPort : 0),
                                "control.raft-port=" + (keeper ? raftPort : 0),
                                "control.node-timeout=10 s",
                                "store.memory=64 MiB")))));
    }

    private void startAll() throws Exception {
        Files.writeString(place.resolve("token"), TOKEN);
        if (pekkoPort == 0) {
            pekkoPort = TestPorts.free();
            raftPort = TestPorts.free();
        }
        NAMES.forEach(this::start);
        try (Mobula mobula = connect()) {
            Until.holds(
                    "both are there",
                    LocalCluster.LIMIT,
                    () -> mobula.cluster().nodes().size() == 2);
        }
    }

    private Mobula connect() {
        return Mobula.connect(
                ConnectOptions.to(nodes.get(NAMES.getFirst()).address()).withToken(TOKEN));
    }

    @AfterEach
    void stopAll() {
        for (String name : NAMES.reversed()) {
            NodeDaemon node = nodes.remove(name);
            if (node != null) node.close();
        }
    }

    /** A saved sweep needs the grace to wait for its killed program. By default, it is the node timeout plus 5 s. */
    @Test
    void aProgramLearnsTheDriverGraceOfItsCluster() throws Exception {
        startAll();
        try (Mobula mobula = connect()) {
            assertEquals(15, RunStorage.of(mobula).driverGrace().orElseThrow().toSeconds());
        }
    }

    private long files(String node) throws IOException {
        try (Stream<Path> files = Files.list(place.resolve(node).resolve("durable"))) {
            return files.count();
        }
    }

    private static long ask(Mobula mobula) {
        ActorHandle<Summer> found = mobula.find(Summer.class, "summer").orElseThrow();
        for (int lost = 0; ; lost++) {
            try {
                return found.call(Summer::sum).get(Duration.ofSeconds(60));
            } catch (ActorUnavailableException restarting) {
                if (lost == 10) throw restarting;
            }
        }
    }

    @Test
    @Tag("slow")
    void capturesOfADetachedActorOutliveTheProgramTheNodeAndTheCluster() throws Exception {
        startAll();
        long expected = sum(bytes(1)) + sum(bytes(2)) + sum(bytes(3)) + sum(bytes(4)) + 5;
        try (Mobula mobula = connect()) {
            byte[] byValue = bytes(1);
            ObjectRef<byte[]> inner = mobula.put(bytes(2));
            ObjectRef<Half> outer = mobula.put(new Half(inner, bytes(3)));
            ObjectRef<byte[]> result = mobula.submit(() -> bytes(4));
            ObjectRef<Integer> small = mobula.put(5);
            var _ = mobula.actor().name("summer").maxRestarts(-1).detached().start(() -> {
                Half half = outer.get();
                long refs = sum(half.other.get()) + sum(half.own) + sum(result.get()) + small.get();
                return new Summer(sum(byValue) + refs);
            });
            assertEquals(expected, ask(mobula));
        }
        for (String node : NAMES) assertTrue(files(node) >= 4, node + " has a copy of each large value");
        stopAll();
        startAll();
        try (Mobula mobula = connect()) {
            assertEquals(expected, ask(mobula));
        }
    }

    @Test
    void aCaptureThatCannotOutliveTheProgramIsRefusedBeforeTheActorStarts() throws Exception {
        startAll();
        try (Mobula mobula = connect()) {
            ActorHandle<Summer> mortal = mobula.start(() -> new Summer(1));
            var refused = assertThrows(
                    CaptureException.class,
                    () -> mobula.actor()
                            .name("heir")
                            .detached()
                            .start(() -> new Summer(mortal.call(Summer::sum).get())));
            assertTrue(refused.getMessage().contains("ends with this program"), refused.getMessage());
            ObjectRef<byte[]> failed = mobula.submit(() -> {
                throw new IllegalStateException("no model today");
            });
            var lost = assertThrows(
                    MobulaException.class,
                    () -> mobula.actor().name("heir").detached().start(() -> new Summer(failed.get().length)));
            assertTrue(lost.getMessage().contains("no model today"), lost.getMessage());
        }
    }

    static final class Index implements Restorable<List<byte[]>> {
        private List<byte[]> entries = new ArrayList<>();

        int add(int seed) {
            entries.add(bytes(seed));
            return entries.size();
        }

        long sum() {
            return entries.stream().mapToLong(DurableClusterIT::sum).sum();
        }

        @Override
        public List<byte[]> snapshot() {
            return entries;
        }

        @Override
        public void restore(List<byte[]> state) {
            entries = state;
        }
    }

    private long largeFiles() {
        return NAMES.stream()
                .flatMap(node -> Stream.of(
                        place.resolve(node).resolve("durable").toFile().listFiles()))
                .filter(file -> file.length() >= SIZE && file.length() % SIZE < 10_000)
                .count();
    }

    @Test
    void aLargeStateSurvivesTheClusterAndOnlyItsLastSnapshotStaysOnTheDisks() throws Exception {
        startAll();
        try (Mobula mobula = connect()) {
            ActorHandle<Index> index = mobula.actor()
                    .name("index")
                    .maxRestarts(10)
                    .maxRetries(10)
                    .detached()
                    .start(Index::new);
            for (int i = 1; i <= 3; i++) {
                int seed = i;
                assertEquals(i, index.call(it -> it.add(seed)).get());
            }
            Until.holds("each node has one snapshot", LocalCluster.LIMIT, () -> largeFiles() == 2);
        }
        stopAll();
        startAll();
        try (Mobula mobula = connect()) {
            ActorHandle<Index> index = mobula.find(Index.class, "index").orElseThrow();
            assertEquals(
                    sum(bytes(1)) + sum(bytes(2)) + sum(bytes(3)),
                    index.call(Index::sum).get());
        }
    }

    /** Saves a value and the class path of a program that has a resource which this JVM lacks. */
    private List<SavedValue> saveProgram() throws IOException {
        Path own = Files.createDirectory(place.resolve("program"));
        Files.writeString(own.resolve("only-here.txt"), "12345");
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (var program = new URLClassLoader(new URL[] {own.toUri().toURL()}, before)) {
            thread.setContextClassLoader(program);
            try (Mobula mobula = connect()) {
                RunStorage storage = RunStorage.of(mobula);
                return List.of(storage.saveCode(), storage.save(mobula.put(bytes(1)), "the input"));
            }
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    @Tag("slow")
    void savedCodeAndValuesServeAnotherProgramAfterARestart() throws Exception {
        startAll();
        List<SavedValue> saved = saveProgram();
        SavedValue code = saved.getFirst();
        SavedValue input = saved.getLast();
        stopAll();
        for (String node : NAMES) Files.move(place.resolve(node).resolve("code"), place.resolve(node + "-lost-code"));
        startAll();

        try (Mobula command = connect()) {
            try (Mobula job = RunStorage.of(command).connectWithCode(code)) {
                assertEquals(
                        code,
                        job.submit(() -> RunStorage.of(Mobula.current()).saveCode())
                                .get());
                var _ = job.actor().name("summer").detached().start(() -> {
                    var ref = (ObjectRef<?>) RunStorage.of(Mobula.current()).load(input, Summer.class.getClassLoader());
                    try (var text = Summer.class.getResourceAsStream("/only-here.txt")) {
                        return new Summer(sum((byte[]) ref.get()) + text.readAllBytes().length);
                    }
                });
            }
            assertEquals(sum(bytes(1)) + 5, ask(command));
        }
    }
}
