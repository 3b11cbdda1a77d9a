package io.mobula.build;

import static io.mobula.build.Outside.CHECKOUT;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Tests the control API, the exports of sweeps and the lineage events with clients that others have written. Each test
 * runs a script that makes the assertions. {@code mobula verify --clients NAME} selects a test by its first word.
 */
@EnabledIfSystemProperty(named = "tests.clients", matches = "true", disabledReason = "run: mobula verify --clients")
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
class ClientsIT {
    private static final Path CLIENTS = CHECKOUT.resolve("console/control-api/src/test/clients");

    private static Path shared;

    private Outside outside;

    private record Cluster(String url, String address, String token) {
        String openApi() {
            return url + "/api/v1/openapi.json";
        }

        Command knownTo(Command client) {
            return client.variable("API_URL", url).variable("API_TOKEN", token);
        }
    }

    @BeforeAll
    static void makeSharedFolder() throws IOException {
        shared = Outside.create().folder();
    }

    @BeforeEach
    void goOutside(TestInfo test) throws IOException {
        IO.println("Testing that " + test.getDisplayName());
        outside = Outside.create();
    }

    @AfterEach
    void stopCluster() throws IOException {
        outside.close();
    }

    /** The node starts no submitted program, so that no generated text runs as a command. */
    @Test
    void fuzzingWithSchemathesisFindsNoFault() throws IOException {
        install("schemathesis==4.32.5");
        Cluster cluster = startCluster("--set", "jobs.max-running=0");
        Outside.run(
                outside.command(java("io.mobula.examples.workflow.Main")).variable("MOBULA_ADDRESS", cluster.address));
        Command fuzzer = installed("schemathesis", "--config-file", CLIENTS.resolve("schemathesis.toml"));
        Outside.run(cluster.knownTo(fuzzer.with("run", cluster.openApi())));
    }

    @Test
    void pythonWorksWithAGeneratedClient() throws IOException {
        install("openapi-python-client==0.29.1");
        Cluster cluster = startCluster();
        Outside.run(installed("openapi-python-client", "generate", "--url", cluster.openApi())
                .with("--meta", "none", "--output-path", "mobula_client", "--fail-on-warning"));
        Outside.run(cluster.knownTo(installed("python", CLIENTS.resolve("python_client.py")))
                .variable("PYTHONPATH", "."));
    }

    @Test
    void raysCommandLineSubmitsFollowsAndStopsJobs() throws IOException {
        install("ray[default]==2.60.0");
        Outside.run(startCluster()
                .knownTo(outside.command(CLIENTS.resolve("ray.sh")))
                .in(Files.createDirectory(outside.folder().resolve("ray")))
                .variable("MOBULA_LIB", CHECKOUT.resolve("dist/lib"))
                .firstOnPath(environment().resolve("bin")));
    }

    @Test
    void tracesAreConnectedForOpenTelemetrysClasses() throws IOException {
        install("opentelemetry-proto==1.45.2");
        int port = MlflowServer.freePort();
        Cluster cluster = startCluster("--set", "traces.otlp-endpoint=http://127.0.0.1:" + port + "/v1/traces");
        Command reader = installed("python", CLIENTS.resolve("traces_check.py"), port);
        Outside.run(cluster.knownTo(reader.with(java(CLIENTS.resolve("Traced.java"))))
                .variable("MOBULA_ADDRESS", cluster.address));
    }

    @Test
    void exportsOfASweepAreReadByTensorBoardAndMlflow() throws IOException {
        install("tensorboard==2.22.0", "mlflow==3.18.2");
        Path clients = CHECKOUT.resolve("ml-lib/tune/src/test/clients");
        Outside.run(installed("python", clients.resolve("exports_check.py"), java(clients.resolve("Exported.java"))));
    }

    @Test
    void lineageEventsAreReadByOpenLineagesClasses() throws IOException {
        install("openlineage-python==1.56.0");
        Path clients = CHECKOUT.resolve("ml-lib/triggers/src/test/clients");
        Outside.run(installed("python", clients.resolve("lineage_check.py"), java(clients.resolve("Reported.java"))));
    }

    @Test
    void prometheusScrapesAndRunsTheQueriesOfTheDashboard() throws IOException {
        assumeTrue(Command.isOnPath("prometheus"), "prometheus is not on the PATH");
        Path dashboard = CHECKOUT.resolve("cluster-config/deploy/grafana-dashboard.json");
        Outside.run(
                startCluster().knownTo(outside.command("python3", CLIENTS.resolve("prometheus_check.py"), dashboard)));
    }

    @Test
    void alertsPassTheirTestsInPromtool() {
        assumeTrue(Command.isOnPath("promtool"), "promtool is not on the PATH");
        outside.run("promtool", "check", "rules", CHECKOUT.resolve("cluster-config/deploy/prometheus-alerts.yaml"));
        outside.run("promtool", "test", "rules", CLIENTS.resolve("alerts_test.yaml"));
    }

    private Cluster startCluster(String... options) throws IOException {
        Command up = outside.command(CHECKOUT.resolve("mobula"), "cluster", "up", "--nodes", 1)
                .with("--set", "api.port=0", List.of(options));
        String said = String.join("\n", Outside.run(up));
        String token = Files.readString(outside.cluster().resolve("token")).strip();
        var cluster = new Cluster(wordAfter("Dashboard: ", said), wordAfter("export MOBULA_ADDRESS=", said), token);
        // The first request starts the server. On a slow machine that takes longer than the clients wait.
        URI.create(cluster.openApi())
                .toURL()
                .openConnection(Proxy.NO_PROXY)
                .getInputStream()
                .close();
        return cluster;
    }

    private static String wordAfter(String label, String text) {
        return Pattern.compile(label + "(\\S+)")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .group(1);
    }

    /** The variable names a folder that keeps the Python packages between runs. */
    private static Path environment() {
        return Optional.ofNullable(System.getenv("MOBULA_CLIENTS_VENV"))
                .map(CHECKOUT::resolve)
                .orElse(shared.resolve("venv"));
    }

    private void install(String... packages) {
        if (!Files.exists(environment().resolve("bin/pip"))) outside.run("python3", "-m", "venv", environment());
        Outside.run(PythonEnvironment.pipInstall(environment(), List.of(packages)));
    }

    private Command installed(String program, Object... arguments) {
        Path programs = environment().resolve("bin");
        return outside.command(programs.resolve(program)).with(arguments).firstOnPath(programs);
    }

    private static List<Object> java(Object program) throws IOException {
        return List.of(
                Checkout.JAVA, CHECKOUT.jvmFlags(), Outside.QUICK_COMPILER, "-cp", CHECKOUT.classPath(), program);
    }
}
