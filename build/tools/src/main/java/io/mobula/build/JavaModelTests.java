package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Checks and tests the modules with large native libraries: the examples in {@code examples/models}, and each module
 * with tests that run only with the property {@code tests.models}.
 */
final class JavaModelTests {
    private JavaModelTests() {}

    /** @param names the folders' names of the modules; none selects all */
    static void run(Checkout checkout, List<String> names) throws IOException {
        List<String> modules = modules(checkout, names);
        var selection = List.of("-Pmodels", "-pl", String.join(",", modules));
        checkout.buildJars();
        // The test of this example calls `mobula --with xgboost`, which must not start a second Maven in this checkout.
        if (modules.contains("examples/models/flight-delays"))
            checkout.script("use_modules xgboost").run();
        var maven = new Maven(checkout);
        maven.briefly(selection, "spotless:check").run();

        // Error Prone checks only the classes that are compiled in this run.
        for (String module : modules)
            for (String output : List.of(Jars.STAMP, "classes", "test-classes", "maven-status", "surefire-reports"))
                Folders.delete(checkout.resolve(module + "/target/" + output));
        List<String> tests =
                TestClass.in(checkout, modules).stream().map(TestClass::path).toList();
        maven.briefly(selection, "-am", "-Pchecks", "-Dmaven.clean.skip=true", "-Dspotless.check.skip=true")
                .with(ModuleTests.only(tests), "-Dtests.models=true", "-Dtests.long=true")
                .with("-Dtests.product=" + checkout.classPath(), "--fail-at-end", "test")
                .run();
        for (String module : modules)
            if (!ModuleTests.hasRunAny(checkout.resolve(module + "/target/surefire-reports")))
                throw new Failure("No test of " + module + " has run.");
    }

    static List<String> modules(Checkout checkout, List<String> names) throws IOException {
        var modules = new LinkedHashSet<String>();
        for (String module : checkout.modulesWithTests())
            for (Path file : Folders.walk(checkout.resolve(module + "/src/test/java")))
                if (Files.isRegularFile(file) && Files.readString(file).contains("\"tests.models\""))
                    modules.add(module);
        modules.addAll(checkout.modelExamples());
        if (names.isEmpty()) return List.copyOf(modules);
        return names.stream()
                .map(name -> modules.stream()
                        .filter(module -> Path.of(module).endsWith(name))
                        .findFirst()
                        .orElseThrow(() -> new Failure("No module with models is named '" + name + "'.")))
                .toList();
    }
}
