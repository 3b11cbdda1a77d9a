package io.mobula.cli.hosts;

import io.mobula.cli.cluster.Installation;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Figures;
import io.mobula.system.CommandFailed;
import io.mobula.system.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies the installation of this process to hosts. It packs a bundle once, when the first host lacks it. Thread safe. */
final class Installer {
    /** Disk space that a copy must leave for the node's logs and records. */
    private static final long SPARE_BYTES = 256L << 20;

    private static final int MIN_JAVA_VERSION = 25;
    private static final Pattern JAVA_SETTINGS =
            Pattern.compile("java\\.home = (.+)(?s:.*?)java\\.specification\\.version = (\\d+)");

    /** The platform of this Java, in the words of {@code uname}. */
    private static final String PLATFORM =
            System.getProperty("os.name") + " " + System.getProperty("os.arch").replace("amd64", "x86_64");

    /** The bundles that a host needs, and the installation that they form there. */
    record Plan(List<Bundle> bundles, Installation installation) {}

    private final Installation own = Installation.ofThisProcess();
    private final Map<Bundle, Future<Path>> archives = new ConcurrentHashMap<>();

    /** Hosts with one home folder take turns, so that the later ones can link the files of the first. */
    private final Map<String, Lock> homes = new ConcurrentHashMap<>();

    private final Console console;

    Installer(Console console) {
        this.console = console;
    }

    /** A host of another platform cannot run this Java, so it must have its own. */
    Plan plan(HostShell host, HostFacts facts) throws IOException, InterruptedException {
        Path bundles = facts.folder().resolve("bundles");
        if (!facts.platform().equals(PLATFORM)) {
            Path javaHome = javaHome(facts.platform(), host.run(List.of("describe_java")));
            Bundle jars = Bundle.ofJars(own);
            return new Plan(List.of(jars), installation(javaHome, bundles.resolve(jars.name())));
        }
        Bundle java = Bundle.ofJava(own);
        Bundle jars = Bundle.ofJarsAndCaches(own);
        return new Plan(List.of(java, jars), installation(bundles.resolve(java.name()), bundles.resolve(jars.name())));
    }

    /** Copies the bundles that the host lacks. */
    void install(HostShell host, Plan plan) throws IOException, InterruptedException {
        Lock home = homes.computeIfAbsent(host.ask(List.of("first_in_home")).get("first"), _ -> new ReentrantLock());
        home.lockInterruptibly();
        try {
            copyMissing(host, plan);
        } finally {
            home.unlock();
        }
        requireJavaRuns(host, plan.installation);
    }

    private void copyMissing(HostShell host, Plan plan) throws IOException, InterruptedException {
        Map<String, String> found = host.ask(
                Stream.concat(Stream.of("keep_bundles"), plan.bundles.stream().map(Bundle::name))
                        .toList());
        List<Bundle> missing = plan.bundles.stream()
                .filter(bundle -> !found.containsKey(bundle.name()))
                .toList();
        if (missing.isEmpty()) return;
        long neededBytes = missing.stream().mapToLong(Bundle::bytes).sum() + SPARE_BYTES;
        long freeBytes = Long.parseLong(found.get("free-kib")) << 10;
        if (freeBytes < neededBytes)
            throw new CommandFailed(
                    "The disk of %s has %s free, and Mobula needs %s. Free space there, or make ~/.mobula-hosts a link to a larger disk."
                            .formatted(host.place(), Figures.bytes(freeBytes), Figures.bytes(neededBytes)));
        console.line("  " + host.name() + ": copying Mobula");
        for (Bundle bundle : missing) {
            var _ = archives.computeIfAbsent(bundle, Installer::startPacking);
        }
        long sentBytes = 0;
        for (Bundle bundle : missing) sentBytes += send(host, bundle);
        console.line("  " + host.name() + ": copied " + Figures.bytes(sentBytes));
    }

    /** @param settings the output of {@code java -XshowSettings:properties} for each Java of the host */
    static Path javaHome(String platform, String settings) {
        for (Matcher found = JAVA_SETTINGS.matcher(settings); found.find(); )
            if (Integer.parseInt(found.group(2)) >= MIN_JAVA_VERSION) return Path.of(found.group(1));
        throw new CommandFailed(
                "It is %s, so it cannot run the Java of this machine, which is for %s. Install a JDK %d or newer on the host, with its package manager, with sdkman or in ~/.jdks."
                        .formatted(platform, PLATFORM, MIN_JAVA_VERSION));
    }

    private Installation installation(Path javaHome, Path jars) {
        return new Installation(
                javaHome.resolve("bin/java"),
                Bundle.jars(own).stream()
                        .map(jar -> jars.resolve(jar).toString())
                        .collect(Collectors.joining(":")));
    }

    /** Returns the number of bytes that were sent. */
    private long send(HostShell host, Bundle bundle) throws IOException, InterruptedException {
        try {
            Path archive = archives.get(bundle).get();
            try (InputStream bytes = Files.newInputStream(archive)) {
                host.unpack(bundle.name(), bytes);
            }
            return Files.size(archive);
        } catch (ExecutionException failed) {
            throw new CommandFailed(
                    "Cannot pack %s into a temporary file of this machine: %s."
                            .formatted(bundle.root(), failed.getCause().getMessage()),
                    failed);
        }
    }

    private static Future<Path> startPacking(Bundle bundle) {
        var packing = new FutureTask<>(() -> {
            Path archive = Files.createTempFile(bundle.name(), ".tar.gz");
            archive.toFile().deleteOnExit();
            bundle.pack(archive);
            return archive;
        });
        Threads.daemon("pack-" + bundle.name()).start(packing);
        return packing;
    }

    private static void requireJavaRuns(HostShell host, Installation installation) throws InterruptedException {
        try {
            host.run(List.of(installation.java().toString(), "-version"));
        } catch (CommandFailed failed) {
            throw new CommandFailed(
                    "%s%nThe Java of this machine does not run there. Use a JDK that needs only glibc, such as Temurin, and a disk that is not mounted with noexec."
                            .formatted(failed.getMessage()),
                    failed);
        }
    }
}
