package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The stages of each {@link Part}. Some of them have an option of their own, such as {@code --browser}. */
record SlowTests(Checkout checkout, Stages stages, TestRuns tests) {
    private static final List<String> BELOW_CONSOLE = List.of("-pl", "!console/control-api,!examples,!benchmarks");
    private static final String NETWORK_STAGE = "faulty networks";
    private static final String ACCOUNT_STAGE = "accounts for projects";

    /** The first words of the methods of {@code ClientsIT}. */
    private static final List<String> CLIENTS =
            List.of("fuzz", "python", "ray", "traces", "exports", "lineage", "prometheus", "alerts");

    private static final List<String> KUBERNETES =
            List.of("coredns", "etcd", "kubernetes-client", "kubernetes-helm", "kubernetes-node", "kubernetes-server");

    void run(Part part) {
        var checks = new Checks(checkout, stages, tests);
        checks.installPythonTools();
        checks.buildProduct();
        switch (part) {
            case UPGRADE -> {
                stages.run("the last release", () -> LastRelease.build(checkout));
                tagged("upgrades", "upgrade", "-pl", "ml-lib/all", "-am");
            }
            case RUNTIME ->
                tagged("slow tests of the runtime", "slow & !drill", "-pl", "runtime/tests,runtime/kryo", "-am");
            case NETWORKS -> {
                stages.run("slow searches for races", () -> tests.search(List.of("-Dgroups=slow")));
                stages.run(NETWORK_STAGE, () -> NetworkTests.run(checkout));
            }
            case LIBRARIES ->
                tagged(
                        "slow tests of the libraries",
                        "slow & !pipeline & !drill & !upgrade",
                        BELOW_CONSOLE,
                        "-Puntested-runtime");
            case PIPELINES ->
                tagged("slow tests of pipelines", "slow & pipeline & !drill", BELOW_CONSOLE, "-Puntested-runtime");
            case DRILLS -> tagged("drills", "drill & !pipeline", BELOW_CONSOLE, "-Dtests.models=true");
            case PIPELINE_DRILLS ->
                tagged("drills of pipelines", "drill & pipeline", BELOW_CONSOLE, "-Puntested-runtime");
            case CONSOLE -> {
                tagged("control API and examples", "slow | drill", "-Puntested-runtime,untested-libraries");
                browser();
            }
            case MODELS -> {
                javaModels(List.of());
                pythonModels();
            }
            case DELIVERY -> {
                delivery();
                clients(List.of());
                stages.run("the site with Javadoc", () -> Site.build(checkout, List.of("--java")));
                asRoot(ACCOUNT_STAGE, this::testAccounts);
            }
            case MACHINES -> asRoot("hosts, Slurm, containers, pods", this::testMachines);
        }
    }

    void networksIfPossible() {
        NetworkTests.obstacle()
                .ifPresentOrElse(
                        reason -> stages.skip(NETWORK_STAGE, reason),
                        () -> stages.run(NETWORK_STAGE, () -> NetworkTests.run(checkout)));
    }

    void browser() {
        stages.run("dashboard in a browser", () -> new Dashboard(checkout).testInBrowser(List.of()));
    }

    void javaModels(List<String> names) {
        stages.run("XGBoost, ONNX, PyTorch in Java", () -> JavaModelTests.run(checkout, names));
    }

    void pythonModels() {
        stages.run("PyTorch and MLflow in Python", () -> PythonModelTests.run(checkout));
    }

    void delivery() {
        stages.run(
                "archive, wheel, Maven artifacts",
                () -> testProduct("-Dtests.delivery=true", "DeliveryIT", "ApplicationsIT"));
    }

    /** @param names none selects all */
    void clients(List<String> names) {
        for (String name : names)
            if (!CLIENTS.contains(name)) throw Help.refusal("verify", "There is no test of a client " + name);
        String methods = names.isEmpty() ? "" : "#" + String.join("*+", names) + "*";
        stages.run("clients of others", () -> testProduct("-Dtests.clients=true", "ClientsIT" + methods));
    }

    private void asRoot(String stage, Work work) {
        if (System.getProperty("user.name").equals("root")) stages.run(stage, work);
        else stages.skip(stage, "they need root.");
    }

    private void tagged(String stage, String tags, Object... options) {
        stages.run(stage, () -> tests.runTagged("(" + tags + ") & !machines", options));
    }

    private void testProduct(String property, String... classes) throws IOException {
        checkout.buildJars();
        var words = new ArrayList<>(List.of(classes));
        words.addAll(List.of(
                property, "-Dsurefire.timeout=5400", "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir")));
        ModuleTests.run(checkout, words);
    }

    private void testMachines() throws IOException {
        Path programs = CondaPrograms.install(KUBERNETES);
        Path context = Cleanup.temporaryFolder("context");
        Archive.run(checkout, List.of(context.toString()));
        var images = new TestImages(Cleanup.temporaryFolder("images"));
        images.importBase(programs.resolve("kubectl"));
        tests.runTagged(
                "slow & machines",
                "-Dtests.kubernetes=" + programs,
                "-Dtests.images=" + images.build(checkout, context));
    }

    private void testAccounts() throws IOException {
        var accounts = new ArrayList<String>();
        for (String letter : List.of("a", "b")) {
            String account = "mobula-test-" + ProcessHandle.current().pid() + "-" + letter;
            Command.of("useradd", "--system", "--no-create-home", account).run();
            Cleanup.atExit(() -> Command.of("userdel", account).run());
            accounts.add(account);
        }
        ModuleTests.run(checkout, List.of("AccountsProcessIT", "-Dtests.accounts=" + String.join(",", accounts)));
    }
}
