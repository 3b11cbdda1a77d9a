package io.mobula.build;

import io.mobula.build.Stages.Background;
import io.mobula.build.TestRuns.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** The stages of {@code mobula verify} and {@code mobula verify --full}. */
record Checks(Checkout checkout, Stages stages, TestRuns tests) {
    private static final List<String> TOOLS = List.of("tools");

    void unitTests() {
        installPythonTools();
        stages.run("compile", () -> maven().command("-T1C", "test-compile").run());
        stages.run("unit tests", () -> tests.run(TestRuns.COMPILED, "-Punit-tests", "-T1C", "-Dsurefire.forks=1"));
    }

    /** @param testOptions further options for the runs of Maven that test */
    void all(List<String> testOptions) {
        stages.run("shell syntax", this::checkScripts);
        installPythonTools();
        stages.run("dashboard: packages", new Dashboard(checkout)::install);

        Queue<String> formatOutput = new ConcurrentLinkedQueue<>();
        Background format = stages.start(() -> checkFormatAndDashboard(formatOutput::add));
        stages.run(
                "compile: -Xlint -Werror, Error Prone",
                () -> maven().command("-T1C", "-Pchecks", "-Dspotless.check.skip=true", "test-compile")
                        .run());
        stages.join("format; dashboard: types, lint, tests", format);
        formatOutput.forEach(IO::println);

        if (tests.size() == Size.LONG) stages.run("the last release", () -> LastRelease.build(checkout));
        Background search = stages.start(() -> tests.search(testOptions));
        buildProduct("--compiled");
        stages.run("the manual's site", () -> Site.build(checkout, List.of()));
        stages.run("Python: lint, types, tests", this::checkPython);
        stages.run("tests", () -> tests.runWithProduct(TestRuns.COMPILED, testOptions));
        stages.join("simulation, search for races", search);
    }

    void installPythonTools() {
        stages.run("Python: packages", () -> PythonEnvironment.programs(checkout, TOOLS));
    }

    /** A build goes on without the AOT caches, and keeps its log. Here that is a failure. */
    void buildProduct(String... options) {
        stages.run("jars and launcher", () -> {
            checkout.buildJars(options);
            checkout.mobula("version").run();
            if (Files.exists(checkout.dist().resolve("mobula-node.aot"))) return;
            Path log = checkout.dist().resolve("build.log");
            if (Files.exists(log)) IO.print(Files.readString(log));
            throw new Failure("The AOT caches were not made.");
        });
    }

    private void checkScripts() throws IOException {
        var scripts = new ArrayList<>(List.of(checkout.resolve("mobula"), checkout.resolve(".ci/run")));
        scripts.addAll(Folders.list(checkout.resolve("bin"), "*"));
        for (Path script : scripts) Command.of("bash", "-n", script).run();
        if (Command.isOnPath("shellcheck"))
            Command.of("shellcheck", "-x", "-P", checkout.root(), scripts).run();
    }

    private void checkFormatAndDashboard(Consumer<String> output) {
        // The optimising compiler of this Maven would take CPU time from the compilation beside it.
        boolean isFormatted = maven().briefly("-pl", ".", "-amd", "spotless:check")
                .variable("MAVEN_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1")
                .succeeds(output);
        new Dashboard(checkout).check(output);
        if (!isFormatted) throw Failure.printed("The check of the format", 1);
    }

    private void checkPython() throws IOException {
        Path programs = PythonEnvironment.programs(checkout, TOOLS);
        for (List<String> check : List.of(
                List.of("ruff", "format", "--check", "."),
                List.of("ruff", "check", "."),
                List.of("mypy"),
                List.of("pytest", "--quiet"))) {
            // Bytecode among the sources would count as a change, and the next command would build everything again.
            Command.of(programs.resolve(check.getFirst()), check.subList(1, check.size()))
                    .in(checkout.root())
                    .firstOnPath(programs)
                    .variable("PYTHONDONTWRITEBYTECODE", 1)
                    .run();
        }
    }

    private Maven maven() {
        return new Maven(checkout);
    }
}
