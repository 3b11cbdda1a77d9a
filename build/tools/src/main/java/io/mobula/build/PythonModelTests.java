package io.mobula.build;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/** Runs the tests that need scikit-learn, PyTorch, papermill, llama.cpp, a model from the hub or a real MLflow server. */
final class PythonModelTests {
    private static final Map<String, String> NO_TELEMETRY =
            Map.of("MLFLOW_DISABLE_TELEMETRY", "true", "DO_NOT_TRACK", "true", "HF_HUB_DISABLE_TELEMETRY", "1");

    private PythonModelTests() {}

    static void run(Checkout checkout) throws IOException {
        Path python =
                PythonEnvironment.programs(checkout, List.of("tools", "models")).resolve("python");
        Path work = Cleanup.temporaryFolder("mlflow");
        int port = freePort();
        Process server = startMlflow(python, port, work);
        try {
            test(checkout, python, awaitAddress(server, port, work), work);
        } finally {
            Cleanup.stopChildren(); // the server and its workers
        }
    }

    private static void test(Checkout checkout, Path python, String mlflow, Path work) throws IOException {
        boolean passes = true;
        Path llama = CondaPrograms.install(List.of("llama.cpp=*=cpu*")).resolve("llama-server");
        var byModule = TestClass.mentioning(checkout, "tests.python.models", "TestMlflow").stream()
                .collect(groupingBy(TestClass::module, TreeMap::new, mapping(TestClass::name, toList())));
        for (var tests : byModule.entrySet()) {
            Command test = checkout.mobula("test", tests.getKey(), tests.getValue())
                    .with("-Dtests.python.models=" + python, "-Dtests.mlflow=" + mlflow, "-Dtests.llama=" + llama);
            passes &= withoutTelemetry(test).succeeds(IO::println);
        }
        // As a user runs it: with the command's own heap, and in an environment that uv builds.
        Command example = checkout.mobula("workflow", "run", "--local", "examples/python/fine-tune/fine-tune.yaml")
                .in(checkout.root())
                .firstOnPath(python.getParent())
                .variable("MOBULA_DIR", work.resolve("runs"));
        if (!withoutTelemetry(example).succeeds(IO::println) || !passes) throw Failure.printed("A test", 1);
    }

    private static Process startMlflow(Path python, int port, Path work) {
        Command command = Command.of(python, "-m", "mlflow", "server", "--host", "127.0.0.1", "--port", port)
                .with("--workers", 1, "--backend-store-uri", "sqlite:///" + work.resolve("mlflow.db"))
                .with("--artifacts-destination", work.resolve("artifacts"))
                .variable("MLFLOW_SERVER_ENABLE_JOB_EXECUTION", false);
        return withoutTelemetry(command).startWithLog(work.resolve("log"));
    }

    private static String awaitAddress(Process server, int port, Path work) throws IOException {
        String address = "http://127.0.0.1:" + port;
        while (!answers(address + "/health")) {
            if (!server.isAlive())
                throw new Failure("The MLflow server has ended:\n" + Files.readString(work.resolve("log")));
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        }
        return address;
    }

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static boolean answers(String url) {
        try {
            URI.create(url)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY)
                    .getInputStream()
                    .close();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static Command withoutTelemetry(Command command) {
        NO_TELEMETRY.forEach(command::variable);
        return command;
    }
}
