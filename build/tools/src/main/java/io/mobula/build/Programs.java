package io.mobula.build;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The checks of everything that is not written in Java. */
record Programs(Checkout checkout) {
    private static final String PYTHON = PythonTests.MODULE;
    private static final String DASHBOARD = "console/dashboard";

    List<Check> usual() {
        return List.of(scripts(), pythonLinters(), pytest(), dashboard(), site(), siteTests());
    }

    List<Check> slow() {
        return List.of(browser(), fineTuning(), siteWithJavadoc());
    }

    List<Check> affectedBy(Changes changes) {
        var checks = new ArrayList<Check>();
        if (Stream.of("mobula", "bin", ".ci").anyMatch(changes::touch)) checks.add(scripts());
        if (changes.haveEnding(".py", ".pyi", "pyproject.toml")) checks.add(pythonLinters());
        if (Stream.of(PYTHON, "pyproject.toml").anyMatch(changes::touch)) checks.add(pytest());
        if (Stream.of(PYTHON, "build/site", "pyproject.toml").anyMatch(changes::touch)) checks.add(siteTests());
        if (changes.touch(DASHBOARD) || changes.touch("console/control-api/src/main/resources"))
            checks.add(dashboard());
        if (changes.haveEnding(".md") || changes.touch("docs") || changes.touch("build/site")) checks.add(site());
        return checks;
    }

    Check pytest() {
        return new PythonTests(checkout).withMachinesPython();
    }

    Check browser() {
        return new Check.Program(
                "dashboard in a browser",
                DASHBOARD,
                Check.Load.HEAVY,
                Set.of(Part.CONSOLE),
                () -> List.of(tool("dashboard", "browser")));
    }

    /** As a user runs it: with the command's own heap, and in an environment that uv builds. */
    Check fineTuning() {
        return new Check.Program(
                "example of fine-tuning in Python", PYTHON, Check.Load.ALONE, Set.of(Part.MODELS), () -> {
                    Command run =
                            checkout.mobula("workflow", "run", "--local", "examples/python/fine-tune/fine-tune.yaml");
                    return List.of(TestCommands.withVariables(checkout, run)
                            .in(checkout.root())
                            .firstOnPath(Supplies.pythonWithModels(checkout).getParent())
                            .variable("MOBULA_DIR", Cleanup.temporaryFolder("runs")));
                });
    }

    private Check siteWithJavadoc() {
        return new Check.Program(
                "site with Javadoc",
                "build/site",
                Check.Load.ALONE,
                Set.of(Part.DELIVERY),
                () -> List.of(tool("site", "--java")));
    }

    private Check scripts() {
        return linter("shell scripts", "bin", () -> {
            var scripts = new ArrayList<>(List.of(checkout.resolve("mobula"), checkout.resolve(".ci/run")));
            scripts.addAll(Folders.list(checkout.resolve("bin"), "*"));
            if (Command.isOnPath("shellcheck"))
                return List.of(Command.of("shellcheck", "-x", "-P", checkout.root(), scripts));
            return scripts.stream()
                    .map(script -> Command.of("bash", "-n", script))
                    .toList();
        });
    }

    private Check pythonLinters() {
        return linter(
                "ruff and mypy",
                PYTHON,
                () -> List.of(python("ruff", "format", "--check", "."), python("ruff", "check", "."), python("mypy")));
    }

    private Check dashboard() {
        return linter("dashboard: types, lint, tests", DASHBOARD, () -> List.of(tool("dashboard", "check")));
    }

    private Check site() {
        return linter("site", "docs", () -> List.of(tool("site")));
    }

    private Check siteTests() {
        return new Check.Program(
                "pytest of the site",
                "build/site",
                Check.Load.SHARED,
                Set.of(),
                () -> List.of(python("pytest", "--quiet", "-rsfE", "build/site/tests")));
    }

    private static Check linter(String name, String folder, Check.Program.Commands commands) {
        return new Check.Program(name, folder, Check.Load.BACKGROUND, Set.of(), commands);
    }

    private Command tool(String... words) {
        return Command.of(checkout.resolve("bin/tool"), List.of(words)).in(checkout.root());
    }

    private Command python(String program, String... words) throws IOException {
        return TestCommands.python(checkout, PythonEnvironment.tools(checkout), program)
                .with(List.of(words));
    }
}
