package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code mobula install}: installs Mobula in the user's local Maven repository, where Maven and Gradle find it. */
final class Installation {
    private static final String HELP = """
            Usage: mobula install [MAVEN OPTION ...]

            Builds Mobula and installs it in the local Maven repository: io.mobula:mobula-api, mobula-ml, mobula-runtime,
            mobula-control-api, mobula-data, mobula-kryo, mobula-onnx, mobula-s3, mobula-xgboost, mobula-djl,
            mobula-testkit and mobula-spring-boot-starter with sources and Javadoc, and the BOM mobula-bom.
            docs/maven.md shows how to use them.

            All options go to Maven. For example, -Dmaven.repo.local=FOLDER selects another repository.
            """;
    private static final List<String> ARTIFACTS = List.of(
            "api",
            "ml",
            "runtime",
            "control-api",
            "data",
            "djl",
            "kryo",
            "onnx",
            "s3",
            "xgboost",
            "testkit",
            "spring-boot-starter",
            "bom");

    private Installation() {}

    static void run(Checkout checkout, List<String> words) throws IOException {
        if (Help.printIfAsked(words, HELP)) return;
        var time = new Stopwatch();
        System.err.println("Installing Mobula in the local Maven repository ...");
        Path log = checkout.resolve("target/install.log");
        new Maven(checkout).build(log, Dashboard::repeatIfMissing, "-Dmaven.test.skip=true", words, "install");
        System.err.println("Installed in " + time + ".");
        String version = Version.of(checkout).name();
        for (String artifact : ARTIFACTS) IO.println("io.mobula:mobula-" + artifact + ":" + version);
    }
}
