package io.mobula.mixed;

import static io.mobula.mixed.Workload.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.cluster.Until;
import io.mobula.python.Python;
import io.mobula.python.PythonModel;
import io.mobula.serve.Deployment;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeStatus;
import io.mobula.serve.ServeStatus.DeploymentStatus;
import io.mobula.serve.Server;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** A deployment whose code fails on demand, while healthy clients use it. */
final class FaultyService {
    private static final int REPLICAS = 2;
    private static final int CLIENTS = 3;
    private static final String SCRIPT = "faulty_model.py";

    enum Kind {
        JAVA,
        PYTHON,
        SERVER
    }

    /** The twin of the class in {@code faulty_model.py}. It throws for an order that equals its version. */
    static final class Model {
        private final String version;
        private final List<byte[]> leaked = new CopyOnWriteArrayList<>();

        Model(String version, String mark) throws IOException {
            if (Files.deleteIfExists(Path.of(mark))) throw new IOException("the constructor fails");
            this.version = version;
        }

        String answer(String order) throws IOException, InterruptedException {
            if (order.equals("THROWS") || order.equals(version)) throw new IllegalStateException("the method fails");
            if (order.equals("HANGS")) new Semaphore(0).acquireUninterruptibly();
            // Mobula turns System.exit into an exception.
            if (order.equals("EXITS"))
                new ProcessBuilder("sh", "-c", "kill -9 $PPID").start().waitFor();
            if (order.equals("LEAKS") && leaked.isEmpty()) leaked.add(new byte[80 << 20]);
            Thread.sleep(20);
            return order;
        }
    }

    private final Serve serve;
    private final Kind kind;
    private final List<Fault> faults;
    private final HttpClient http;
    private final Path project;
    /** The next constructor deletes this file, and fails. */
    private final Path mark;

    private final String path;
    private final URI uri;

    private FaultyService(Serve serve, Kind kind, List<Fault> faults, HttpClient http, Path folder) throws IOException {
        this.serve = serve;
        this.kind = kind;
        this.faults = faults;
        this.http = http;
        project = Files.createTempDirectory(folder, "faulty");
        Files.copy(Path.of("src/test/resources/mixed", SCRIPT), project.resolve(SCRIPT));
        mark = folder.resolve(kind + "-fails");
        path = "/" + kind;
        uri = serve.uri().resolve(path + "/answer");
    }

    /** Runs a service of each kind side by side. Each gets its faults in a drawn order. */
    static void drawFaults(Serve serve, Path folder, Map<Kind, List<Fault>> faults) throws Exception {
        try (var http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var runs = new ArrayList<Future<?>>();
            for (Kind kind : Kind.values()) {

                var service = new FaultyService(serve, kind, Fault.shuffled(faults.get(kind)), http, folder);
                runs.add(threads.submit(() -> {
                    service.survive();
                    return kind;
                }));
            }
            for (Future<?> run : runs) run.get();
        }
    }

    private void survive() throws Exception {
        deploy("good");
        var isOver = new AtomicBoolean();
        var clients = new ArrayList<Future<?>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                AutoCloseable _ = () -> isOver.set(true)) {
            for (int i = 0; i < CLIENTS; i++)
                clients.add(threads.submit(() -> {
                    for (int n = 0; !isOver.get(); n++) {
                        assertEquals("200 \"" + n + "\"", post(n), kind + ", a healthy request");
                        Thread.sleep(50);
                    }
                    return kind;
                }));
            for (Fault fault : faults) {
                long beganNanos = System.nanoTime();
                play(fault);
                System.out.printf(
                        "%s has recovered from %s in %.1f s%n", kind, fault, (System.nanoTime() - beganNanos) / 1e9);
            }
        }
        for (Future<?> client : clients) client.get();
        serve.remove(kind.name());
    }

    private void play(Fault fault) throws Exception {
        List<String> before = replicas(status());
        int replaced = switch (fault) {
            case THROWS -> {
                expect("500.*", fault);
                yield 0;
            }
            case HANGS -> {
                expect("504.*", fault);
                yield kind == Kind.SERVER ? 0 : 1; // its other threads answer the health check
            }
            case EXITS, FAILS_IN_CONSTRUCTOR -> {
                if (fault == Fault.FAILS_IN_CONSTRUCTOR) Files.createFile(mark);
                expect("500.*has crashed two replicas.*", Fault.EXITS);
                yield 1;
            }
            case LEAKS -> {
                expect("200.*", fault);
                yield 1;
            }
            case BAD_VERSION -> {
                long good = status().version();
                deploy(fault.name());
                Until.holds(
                        kind + " is rolled back",
                        LIMIT,
                        () -> post(fault).startsWith("200") && status().targetVersion() == good);
                yield REPLICAS;
            }
        };
        Until.value(
                kind + " recovers from " + fault,
                LIMIT,
                this::status,
                now -> now.state() == ServeStatus.State.RUNNING
                        && now.replicas().stream()
                                        .filter(replica -> !replica.state().equals("DRAINING"))
                                        .count()
                                == REPLICAS
                        && replicas(now).stream()
                                        .filter(id -> !before.contains(id))
                                        .count()
                                >= replaced);
    }

    private void deploy(String version) {
        String file = mark.toString();
        var _ = switch (kind) {
            case JAVA ->
                limited(serve.deployment(kind.name(), Model.class).maxOngoing(16))
                        .post(path + "/answer", String.class, Model::answer)
                        .deploy(() -> new Model(version, file));
            case PYTHON ->
                Python.project(project, "python3")
                        .service("faulty_model:Model")
                        .argument("version", version)
                        .argument("mark", file)
                        .post(path + "/answer", "answer")
                        .deploy(limited(serve.deployment(kind.name(), PythonModel.class)));
            case SERVER ->
                limited(serve.server(
                                kind.name(),
                                Server.command("python3", SCRIPT, version, file).prefix(path)))
                        .file(project.resolve(SCRIPT))
                        .deploy();
        };
    }

    /** The timeout lets healthy requests outlast the start of a replica on a busy machine. */
    private <A> Deployment<A> limited(Deployment<A> plain) {
        Deployment<A> deployment = faults.contains(Fault.LEAKS) ? plain.maxMemory(Bytes.mebi(80)) : plain;
        // A variable gives each replica its own JVM, so that an exit spares the listener.
        boolean hasOwnJvm = kind == Kind.JAVA && faults.contains(Fault.EXITS);
        return (hasOwnJvm ? deployment.environment("ALONE", "1") : deployment)
                .replicas(REPLICAS)
                .timeout(Duration.ofSeconds(hasOwnJvm ? 60 : 30))
                .grace(Duration.ofSeconds(2))
                .rollbackOnErrors(0.05, LIMIT)
                .deployTimeout(LIMIT);
    }

    private DeploymentStatus status() {
        return serve.status().deployments().stream()
                .filter(one -> one.name().equals(kind.name()))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> replicas(DeploymentStatus status) {
        return status.replicas().stream()
                .filter(replica -> replica.state().equals("READY"))
                .map(ServeStatus.ReplicaStatus::id)
                .toList();
    }

    private void expect(String pattern, Fault order) throws Exception {
        String answer = post(order);
        assertTrue(answer.matches(pattern), kind + " " + order + ": " + answer);
    }

    private String post(Object order) throws Exception {
        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(uri)
                        .POST(HttpRequest.BodyPublishers.ofString("\"" + order + "\""))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }
}
