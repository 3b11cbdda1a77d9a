package io.mobula.control;

import io.mobula.call.TestPorts;
import io.mobula.code.Manifest;
import io.mobula.control.client.JobSpec;
import io.mobula.control.log.LogSettings;
import io.mobula.control.log.StorageFolder;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.Sample;
import io.mobula.core.directory.Sample.Spec;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Starts several nodes in one JVM, connected over loopback, with the real control log and the real Pekko membership. */
@Execution(ExecutionMode.CONCURRENT)
abstract class ControlClusterFixture {
    static final Duration NODE_TIMEOUT = Duration.ofMillis(1_500);
    static final Duration LIMIT = Duration.ofSeconds(30);
    /** Long enough for many heartbeats, so that the node stays alive even when a fifth of them is lost. */
    static final ControlSettings.Timing TIMING = new ControlSettings.Timing(
            NODE_TIMEOUT,
            Duration.ofSeconds(8),
            Duration.ofMillis(100),
            LIMIT,
            Duration.ofMillis(300),
            Duration.ofMillis(500));

    static final String TOKEN = "secret";
    static final ProcessId A = ProcessId.node(1, 1);
    static final ProcessId B = ProcessId.node(2, 1);
    static final ProcessId C = ProcessId.node(3, 1);

    @TempDir
    Path folder;

    final List<Node> running = new ArrayList<>();
    UUID cluster = new UUID(0, 0);
    int port;
    MessageLoss losses = MessageLoss.NONE;

    /** A node with all events that it has received. */
    static final class Node {
        final ClusterControl control;
        final CompletableFuture<String> death = new CompletableFuture<>();
        final List<ControlEvent> heard = new ArrayList<>();

        Node(ControlSettings settings, String name) {
            control = (ClusterControl) ControlPlane.start(settings, describe(name), death::complete);
            control.subscribe(this::hear);
        }

        private synchronized void hear(ControlEvent event) {
            heard.add(event);
            notifyAll();
        }

        synchronized void await(Predicate<List<ControlEvent>> condition) throws InterruptedException {
            long end = System.nanoTime() + LIMIT.toNanos();
            while (!condition.test(heard)) {
                long leftMillis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
                if (leftMillis <= 0) throw new AssertionError(control.self() + " has heard only " + heard);
                wait(leftMillis);
            }
        }

        void awaitView(ProcessId... living) throws InterruptedException {
            await(heard -> processes(control.view()).equals(List.of(living)));
        }

        Died awaitDeath(long index) throws InterruptedException {
            await(heard -> deaths().size() >= index);
            return deaths().get((int) index - 1);
        }

        /** Waits for Pekko's members by polling, because Pekko does not announce them to the test. */
        void awaitPekko(Node... members) throws InterruptedException {
            var addresses = new TreeSet<String>();
            for (Node member : members) addresses.add(member.control.pekkoAddress());
            long end = System.nanoTime() + LIMIT.toNanos();
            while (!control.pekkoMembers().equals(addresses)) {
                if (System.nanoTime() - end > 0) {
                    throw new AssertionError(control.self() + " has in Pekko only " + control.pekkoMembers());
                }
                new CompletableFuture<Void>()
                        .completeOnTimeout(null, 20, TimeUnit.MILLISECONDS)
                        .join();
            }
        }

        synchronized List<ControlEvent> heard() {
            return List.copyOf(heard);
        }

        synchronized List<Died> deaths() {
            return heard.stream()
                    .filter(Died.class::isInstance)
                    .map(Died.class::cast)
                    .toList();
        }
    }

    static NodeDescription describe(String name) {
        var cpus = new Demand(List.of(new Demand.Amount("cpu", 2 * Demand.UNIT)));
        return new NodeDescription(
                name, "host", "127.0.0.1:9", "", cpus, ProcessHandle.current().pid());
    }

    static List<ProcessId> processes(ClusterView view) {
        return view.nodes().stream().map(ClusterView.Node::process).toList();
    }

    static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    static JobSpec job(ProcessId home) {
        return new JobSpec(
                "job", home, new Manifest(List.of(new Manifest.Entry("app.jar", "ab12", 4))), JobShare.USUAL);
    }

    @BeforeEach
    void createCluster() throws IOException {
        cluster = StorageFolder.create(folder.resolve("log"), UUID.randomUUID(), "a")
                .cluster();
        port = TestPorts.free();
    }

    @AfterEach
    void stopAll() {
        for (Node node : running.reversed()) node.control.abandon();
    }

    ControlSettings controlSettings() {
        var log = new LogSettings("a", folder.resolve("log"), "127.0.0.1", 0, "127.0.0.1:" + port, Optional.empty());
        return new ControlSettings(
                Optional.of(log),
                "127.0.0.1",
                port,
                List.of(),
                Optional.of(cluster),
                TOKEN,
                TIMING,
                Optional.empty(),
                losses);
    }

    ControlSettings workerSettings(Optional<UUID> wanted, String token, ControlSettings.Timing timing) {
        return new ControlSettings(
                Optional.empty(),
                "127.0.0.1",
                0,
                List.of("127.0.0.1:" + port),
                wanted,
                token,
                timing,
                Optional.empty(),
                losses);
    }

    Node start(ControlSettings settings, String name) {
        var node = new Node(settings, name);
        running.add(node);
        return node;
    }

    Node startControl() {
        return start(controlSettings(), "a");
    }

    Node startWorker(String name) {
        return start(workerSettings(Optional.of(cluster), TOKEN, TIMING), name);
    }

    void crash(Node node) {
        running.remove(node);
        node.control.abandon();
    }

    static Spec actor(long id, ProcessId job) {
        return Spec.of(id).of(job);
    }

    static ActorRecord create(Node by, Spec spec) throws Exception {
        var request = new DirectoryRequest.CreateActor(spec.spec(), Sample.FACTORY);
        return ((DirectoryReply.Found) await(by.control.ask(request))).actor();
    }
}
