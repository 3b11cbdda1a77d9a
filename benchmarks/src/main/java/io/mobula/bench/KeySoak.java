package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.cli.text.Console;
import io.mobula.discovery.SupervisorState;
import io.mobula.serve.Serve;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The command {@code mobula bench --soak-keys MINUTES}: a {@link Soak} of models and actors by key, with kills and updates.
 *
 * <p>The two thirds whose peaks are compared have the same events at the same times. One program makes all versions, so no
 * update replaces the sampled executor, which would hide a leak.
 */
public final class KeySoak implements Soak.Load {
    static final int NODES = 3;

    private static final int MAX_TRANSFERS = 10;
    private static final Duration TRANSFER_PAUSE = Duration.ofSeconds(3);

    /** The journal, which is in this folder, frees its space in whole segments. */
    private static final String JOURNAL_FOLDER = "control";

    private static final double SEGMENT_MIB = 16;

    private record Event(String name, Soak.Work work) {}

    /** The coming events, by their share of the whole time. */
    private final NavigableMap<Double, Event> events = new TreeMap<>();

    private final LocalCluster cluster;
    private final Mobula mobula;
    private final Serve serve;
    private final KeySoakService service;
    private final KeySoakClients clients;
    private int version = 1;

    private KeySoak(LocalCluster cluster) {
        this.cluster = cluster;
        mobula = Mobula.connect(cluster.options());
        serve = Serve.on(mobula).http(0);
        service = new KeySoakService(mobula.byKey(KeySoakService.Session.class, "sessions"));
        service.deploy(serve, version);
        clients = new KeySoakClients(service, serve.uri());
        events.put(0.1 / 3, new Event("Ended the burst", clients::endBurst));
        for (int third = 0; third < 3; third++) {
            events.put(
                    (third + 0.12) / 3,
                    new Event("Killed node-2 as the leader of the control log", () -> killAsLeader("node-2")));
            events.put((third + 0.42) / 3, new Event("Killed node-3", () -> kill("node-3")));
            if (third > 0) events.put((third + 0.72) / 3, new Event("Updated the sessions and models", this::update));
        }
    }

    public static void main(String[] arguments) throws InterruptedException {
        String flags = "node.flags=[\"" + SoakMemory.TRACKING_FLAG + "\"]";
        var options = List.of("--control", Integer.toString(NODES), "--set", "api.port=off", "--set", flags);
        Soak.runAndExit(NODES, options, KeySoak::new, arguments);
    }

    @Override
    public void advance(double share, Console console) throws IOException, InterruptedException {
        while (!events.headMap(share).isEmpty()) {
            Event event = events.pollFirstEntry().getValue();
            long begunNanos = System.nanoTime();
            event.work().run();
            console.line("%s (%.0f s)".formatted(event.name(), Timing.secondsSince(begunNanos)));
        }
    }

    private void killAsLeader(String victim) throws IOException, InterruptedException {
        makeLeader(victim);
        kill(victim);
    }

    /** Returns when the supervisor has restarted the node. The sampled node then leads the control log, so that all samples show one role. */
    private void kill(String victim) throws IOException, InterruptedException {
        SupervisorState.Node node = cluster.nodes().stream()
                .filter(each -> each.name().equals(victim))
                .findFirst()
                .orElseThrow();
        ProcessHandle process = ProcessHandle.of(node.pid()).orElseThrow();
        process.destroyForcibly();
        process.onExit().join();
        makeLeader("node-1");
    }

    /** A transfer may time out on a busy machine. */
    private void makeLeader(String node) throws IOException, InterruptedException {
        for (int tried = 0; !ControlFailovers.awaitHealthyLog(cluster).equals(node); tried++) {
            if (tried == MAX_TRANSFERS) throw new IOException(node + " does not become the leader.");
            try {
                ChildProcess.command(cluster.environment(), "cluster", "control", "transfer", node)
                        .finish();
            } catch (IOException failure) {
                System.err.println("The transfer to " + node + " has failed: " + failure.getMessage());
            }
            Thread.sleep(TRANSFER_PAUSE);
        }
    }

    private void update() {
        service.deploy(serve, ++version);
        clients.expectVersion(version);
    }

    /** The shard of the large session keeps up to 1 MiB of changes in the heap, and moves between the nodes. */
    @Override
    public double memoryNoiseMib() {
        return Soak.Load.super.memoryNoiseMib() + 1;
    }

    @Override
    public double diskNoiseMib(String folder) {
        return folder.equals(JOURNAL_FOLDER) ? SEGMENT_MIB : Soak.Load.super.diskNoiseMib(folder);
    }

    @Override
    public void report(Console console) {
        console.line(clients.summary());
    }

    @Override
    public boolean finish(Console console) {
        boolean succeeded = clients.finish();
        report(console);
        return succeeded;
    }

    @Override
    public void close() {
        clients.close();
        mobula.close();
    }
}
