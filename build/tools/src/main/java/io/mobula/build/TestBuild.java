package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Builds once what some checks need: first the classes, then the product.
 *
 * @param began the time before the classes were compiled
 */
record TestBuild(Checkout checkout, List<Check> checks, Instant began) {
    static TestBuild compile(Checkout checkout, List<Check> checks) throws IOException {
        Set<String> modules = checks.stream()
                .flatMap(check -> check.modules().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (modules.contains("console/dashboard")) step("the dashboard's packages", new Dashboard(checkout)::install);
        modules.retainAll(checkout.modules());
        if (checks.stream().anyMatch(TestBuild::startsProduct)) modules.addAll(Jars.TOP_MODULES);
        Instant began = Instant.now();
        if (!modules.isEmpty()) step("classes", () -> new Modules(checkout).compile(modules, options(checks)));
        return new TestBuild(checkout, checks, began);
    }

    /** The commands for the checks that do not {@link #startsProduct start the product}. */
    TestCommands withoutProduct() throws IOException {
        return new TestCommands(checkout, List.of());
    }

    /** Builds the rest, and returns the commands for all checks. */
    TestCommands complete() throws IOException {
        if (checks.stream().noneMatch(TestBuild::startsProduct)) return withoutProduct();
        step("jars and AOT caches", this::buildProduct);
        if (checks.stream().anyMatch(check -> check.needs().contains(Need.RELEASE)))
            step("the last release", () -> Release.LAST.classPath(checkout));
        // A test of this example calls `mobula --with xgboost`, which must not start Maven beside other tests.
        if (checks.stream().anyMatch(check -> check.module().equals("examples/models/flight-delays")))
            checkout.optionalJars(List.of("xgboost"));
        return new TestCommands(checkout, List.of("-Dtests.product=" + checkout.classPath()));
    }

    /** Maven fetches the further libraries of slow tests only if a profile or a property asks for them. */
    private static Set<String> options(List<Check> checks) {
        var options = new LinkedHashSet<String>();
        for (Check check : checks) {
            if (check.modules().stream().anyMatch(Checkout::isModelExample)) options.add("-Pmodels");
            if (!(check instanceof Check.Tests tests)) continue;
            if (tests.setup().needs().contains(Need.NATIVE_LIBRARIES)) options.add("-Pmodels");
            options.addAll(tests.setup().properties());
        }
        return options;
    }

    static boolean startsProduct(Check check) {
        return switch (check) {
            case Check.Tests tests ->
                tests.test().isIntegrationTest() || !tests.parts().isEmpty();
            case Check.Program program -> program.load() != Check.Load.BACKGROUND;
        };
    }

    /** A build goes on without the AOT caches, and keeps its log. Here that is a failure. */
    private void buildProduct() throws IOException {
        checkout.buildJars("--compiled", began.toString());
        checkout.mobula("version").run();
        if (Files.exists(checkout.dist().resolve("mobula-node.aot"))) return;
        Path log = checkout.dist().resolve("build.log");
        if (Files.exists(log)) IO.print(Files.readString(log));
        throw new Failure("The AOT caches were not made.");
    }

    private static void step(String name, Work work) throws IOException {
        var time = new Stopwatch();
        IO.println("== " + name);
        work.run();
        IO.println("== " + name + ": " + time);
    }
}
