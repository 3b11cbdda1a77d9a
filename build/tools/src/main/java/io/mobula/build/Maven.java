package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Runs the Maven wrapper of a clone on this JDK. */
record Maven(Checkout checkout) {
    private static final String LOGGER = "-Dorg.slf4j.simpleLogger.";
    private static final Pattern PROBLEM = Pattern.compile("\\[ERROR].*|\\[WARNING] .*\\.java:.*");
    private static final int MAX_SHOWN_LINES = 20;

    /** The options of Maven's JVM, unless the user has set some. */
    static String jvmOptions() {
        return System.getenv().getOrDefault("MAVEN_OPTS", "-XX:+UseParallelGC");
    }

    Command command(Object... words) {
        // A parallel build would warn for each module that the plugin which selects the JDK is not marked as
        // thread-safe.
        String quiet = LOGGER + "log.org.apache.maven.lifecycle.internal.builder.BuilderCommon=error";
        return Command.of(checkout.resolve("mvnw"), "-B", quiet, "-f", checkout.resolve("pom.xml"))
                .with(words)
                .variable("JAVA_HOME", Checkout.JDK)
                .variable("MAVEN_OPTS", jvmOptions())
                .firstOnPath(Checkout.JDK.resolve("bin"));
    }

    /** Gives the output to the reader instead of printing it. A failure prints the errors, and keeps all in the log. */
    void build(Path log, Consumer<String> reader, Object... words) throws IOException {
        var lines = new ArrayList<String>();
        if (command(words).succeeds(reader.andThen(lines::add))) return;
        Files.createDirectories(log.getParent());
        Files.write(log, lines);
        problems(lines).forEach(System.err::println);
        throw new Failure("The build failed. The complete log is in " + log);
    }

    private static List<String> problems(List<String> lines) {
        List<String> problems = lines.stream()
                .filter(PROBLEM.asMatchPredicate())
                .limit(MAX_SHOWN_LINES)
                .toList();
        return problems.isEmpty() ? lines.subList(Math.max(0, lines.size() - MAX_SHOWN_LINES), lines.size()) : problems;
    }
}
