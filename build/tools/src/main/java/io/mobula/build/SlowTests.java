package io.mobula.build;

import io.mobula.build.NetworkTests.IfUnable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The stages of each {@link Part}. Some of them have an option of their own, such as {@code --browser}. */
record SlowTests(Checkout checkout, Stages stages, TestRuns tests) {
    private static final List<String> BELOW_CONSOLE = List.of("-pl", "!console/control-api,!examples,!benchmarks");
    private static final List<String> KUBERNETES =
            List.of("etcd", "kubernetes-client", "kubernetes-helm", "kubernetes-server");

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
                networks(IfUnable.FAIL);
            }
            case LIBRARIES ->
                tagged("slow tests of the libraries", "slow & !drill & !upgrade", BELOW_CONSOLE, "-Puntested-runtime");
            case DRILLS -> tagged("drills", "drill", BELOW_CONSOLE, "-Dtests.models=true");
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
                stages.run("the chart on Kubernetes", this::testKubernetes);
                stages.run("the site with Javadoc", () -> Site.build(checkout, List.of("--java")));
                stages.run("accounts for projects", this::testAccounts);
            }
        }
    }

    void networks(IfUnable ifUnable) {
        stages.run("faulty networks", () -> NetworkTests.run(checkout, ifUnable));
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
        stages.run("archive, wheel, Maven artifacts", () -> testProduct("DeliveryIT", "-Dtests.delivery=true"));
    }

    /** @param names the first words of the methods of {@code ClientsIT}; none selects all */
    void clients(List<String> names) {
        String methods = names.isEmpty() ? "" : "#" + String.join("*+", names) + "*";
        stages.run("clients of others", () -> testProduct("ClientsIT" + methods, "-Dtests.clients=true"));
    }

    private void tagged(String stage, String tags, Object... options) {
        stages.run(stage, () -> tests.runTagged(tags, options));
    }

    private void testProduct(String test, String property) throws IOException {
        checkout.buildJars();
        ModuleTests.run(checkout, List.of(test, property, "-Dsurefire.timeout=5400"));
    }

    private void testKubernetes() throws IOException {
        Path programs = CondaPrograms.install(KUBERNETES);
        ModuleTests.run(checkout, List.of("KubernetesProcessIT", "-Dtests.kubernetes=" + programs));
    }

    private void testAccounts() throws IOException {
        if (!Command.of("id", "-u").output().equals("0")) {
            IO.println("The test of accounts is left out: it needs root.");
            return;
        }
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
