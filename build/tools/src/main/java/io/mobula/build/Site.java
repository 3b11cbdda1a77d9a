package io.mobula.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code mobula site}: builds the manual as a site. The Python package in {@code build/site} reads the options. */
final class Site {
    private Site() {}

    static void build(Checkout checkout, List<String> words) throws IOException {
        Path python = PythonEnvironment.programs(checkout, List.of("site")).resolve("python");
        String packages =
                checkout.resolve("build/site") + File.pathSeparator + checkout.resolve("ml-lib/python/src/main/python");
        Command build = Command.of(python, "-P", "-m", "manual", words)
                .variable("PYTHONPATH", packages)
                .variable("PYTHONDONTWRITEBYTECODE", 1);
        if (words.contains("--java")) {
            checkout.buildJars("--no-caches");
            build.variable("CLASSPATH", checkout.classPath());
        }
        build.run();
    }
}
