package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds and checks the npm project in {@code console/dashboard}. */
final class Dashboard {
    private static final String MISSING = "Mobula is built without its dashboard: ";
    private static final Pattern NODE_VERSION = Pattern.compile("v(\\d+)\\.(\\d+)");
    private static final int MIN_NODE_VERSION = 2019;
    private static final List<String> NPM_OPTIONS = List.of(
            "--prefer-offline",
            "--fetch-retries=1",
            "--fetch-retry-mintimeout=1000",
            "--fetch-timeout=30000",
            "--loglevel=error");

    private final Checkout checkout;
    private final Path folder;

    Dashboard(Checkout checkout) {
        this.checkout = checkout;
        folder = checkout.resolve("console/dashboard");
    }

    /** If this line of Maven's output says that the dashboard could not be bundled, prints it and returns true. */
    static boolean repeatIfMissing(String line) {
        int start = line.indexOf(MISSING);
        if (start >= 0) System.err.println(line.substring(start));
        return start >= 0;
    }

    void run(List<String> words) throws IOException {
        switch (words.isEmpty() ? "" : words.getFirst()) {
            case "bundle" -> bundle(Path.of(words.get(1)).toAbsolutePath());
            case "check" -> check(IO::println);
            case "browser" -> testInBrowser(words.subList(1, words.size()));
            default -> throw Failure.ofUsage("Usage: bin/tool dashboard bundle FOLDER | check | browser [OPTION ...]");
        }
    }

    /** Installs the packages, with the tools for the checks. */
    void install() {
        installPackages(List.of()).ifPresent(obstacle -> {
            throw new Failure("The dashboard cannot be checked: " + obstacle);
        });
    }

    /** Without Node.js or npm's registry, writes a page that says what to install, and succeeds. */
    private void bundle(Path target) throws IOException {
        Folders.delete(target);
        Optional<String> obstacle = installPackages(List.of("--omit=dev"));
        if (obstacle.isEmpty()) {
            node("scripts/bundle.js", target).run();
        } else {
            Files.createDirectories(target);
            Files.copy(folder.resolve("src/missing.html"), target.resolve("index.html"));
            IO.println(MISSING + obstacle.get());
        }
    }

    /** Runs ESLint, tsc, Prettier and the unit tests. The reader is called from two threads. */
    void check(Consumer<String> output) {
        install();
        Command eslint = node("node_modules/.bin/eslint", "--max-warnings", 0, "--cache", "--cache-strategy", "content")
                .with("--cache-location", "target/eslint.cache", ".");
        var linted = CompletableFuture.supplyAsync(() -> eslint.succeeds(output));
        // The native compiler takes a fraction of the time. ESLint and types.js need the older one as a library.
        boolean passes = node("scripts/types.js").succeeds(output)
                && node("node_modules/typescript-native/bin/tsc").succeeds(output);
        passes &= node("node_modules/.bin/prettier", "--check", "--log-level", "warn", "--cache")
                .with("--cache-location", "target/prettier.cache", ".")
                .succeeds(output);
        passes &= node("scripts/test.js", "test").succeeds(output);
        if (!linted.join() || !passes) throw Failure.printed("A check of the dashboard", 1);
    }

    /** Runs tests in Chromium against a new cluster. The options go to Node's test runner. */
    void testInBrowser(List<String> options) throws IOException {
        install();
        checkout.buildJars();
        node("scripts/test.js", "browser", options)
                .firstOnPath(PythonEnvironment.tools(checkout))
                .run();
    }

    /** Runs {@code npm ci} unless the packages of the lock file are installed. Returns the reason if that fails. */
    private Optional<String> installPackages(List<String> selection) {
        String remedy = "run 'npm ci' in " + folder + ".";
        if (!hasNode()) return Optional.of("it needs Node.js 20.19 or newer, with npm. Install them, then " + remedy);
        if (node("scripts/installed.js", selection).succeeds(System.err::println)) return Optional.empty();
        boolean hasTools = Files.isDirectory(folder.resolve("node_modules/typescript")); // A developer keeps them.
        Command install = Command.of("npm", "ci", hasTools ? List.of() : selection, NPM_OPTIONS);
        if (install.in(folder).succeeds(System.err::println)) return Optional.empty();
        return Optional.of("npm could not install its packages. When npm can reach its registry, " + remedy);
    }

    private static boolean hasNode() {
        var lines = new ArrayList<String>();
        if (!Command.isOnPath("npm") || !Command.isOnPath("node")) return false;
        if (!Command.of("node", "--version").succeeds(lines::add)) return false;
        Matcher version = NODE_VERSION.matcher(String.join("\n", lines));
        return version.find()
                && Integer.parseInt(version.group(1)) * 100 + Integer.parseInt(version.group(2)) >= MIN_NODE_VERSION;
    }

    private Command node(Object... words) {
        return Command.of("node").with(words).in(folder).firstOnPath(folder.resolve("node_modules/.bin"));
    }
}
