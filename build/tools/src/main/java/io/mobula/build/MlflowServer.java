package io.mobula.build;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** A real server of MLflow on the loopback address. It ends with this JVM. */
final class MlflowServer {
    private static final Duration MAX_START = Duration.ofMinutes(10);

    private MlflowServer() {}

    /** Returns its address, once it answers. */
    static String start(Checkout checkout, Path python) throws IOException {
        Path work = Cleanup.temporaryFolder("mlflow");
        int port = freePort();
        Command command = Command.of(python, "-m", "mlflow", "server", "--host", "127.0.0.1", "--port", port)
                .with("--workers", 1, "--backend-store-uri", "sqlite:///" + work.resolve("mlflow.db"))
                .with("--artifacts-destination", work.resolve("artifacts"))
                .variable("MLFLOW_SERVER_ENABLE_JOB_EXECUTION", false);
        Process server = TestCommands.withVariables(checkout, command).startWithLog(work.resolve("log"));
        return awaitAddress(server, port, work);
    }

    private static String awaitAddress(Process server, int port, Path work) throws IOException {
        String address = "http://127.0.0.1:" + port;
        var waited = new Stopwatch();
        while (!answers(address + "/health")) {
            if (!server.isAlive() || waited.elapsed().compareTo(MAX_START) > 0)
                throw new Failure("The MLflow server has not started:\n" + Files.readString(work.resolve("log")));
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
}
