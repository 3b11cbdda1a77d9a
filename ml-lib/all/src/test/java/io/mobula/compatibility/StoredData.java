package io.mobula.compatibility;

import io.mobula.cli.cluster.FreePorts;
import io.mobula.cluster.TestCluster;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;

/** Unpacks the data of earlier releases, and provides the class path of a cluster that can open it. */
final class StoredData {
    /** The main classes of a module of the libraries, as a folder or a jar. */
    private static final Pattern MODULE = Pattern.compile(".*/ml-lib/([a-z-]+)/target/(classes|.*(?<!-tests)\\.jar)");

    private static final Pattern PORT = Pattern.compile("port = (\\d+)");
    private static final Duration MAX_PORT_WAIT = Duration.ofMinutes(3);
    private static final Duration MAX_POLL = Duration.ofMinutes(2);

    private StoredData() {}

    static void unpack(String name, Path dir) throws IOException {
        try (var zip = new ZipInputStream(Files.newInputStream(Path.of("src/test/stored", name)))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = dir.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }

    /** Starts the unpacked cluster. It keeps its ports, so it waits while another test happens to have one of them. */
    static TestCluster startCluster(Path dir, String... settings) throws Exception {
        Path cluster = dir.resolve("cluster");
        Matcher port = PORT.matcher(Files.readString(cluster.resolve("nodes/node-1.conf")));
        long endNanos = System.nanoTime() + MAX_PORT_WAIT.toNanos();
        while (port.find())
            while (isTaken(Integer.parseInt(port.group(1))) && System.nanoTime() - endNanos < 0) Thread.sleep(200);
        return TestCluster.start(cluster, product(dir), 1, settings);
    }

    /** Returns the first value that is final, or the last one within the limit. */
    static <T> T poll(Callable<T> read, Predicate<T> isFinal) throws Exception {
        long endNanos = System.nanoTime() + MAX_POLL.toNanos();
        while (true) {
            T value = read.call();
            if (isFinal.test(value) || System.nanoTime() - endNanos > 0) return value;
            Thread.sleep(200);
        }
    }

    private static boolean isTaken(int port) {
        return !FreePorts.canListen(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /** The class path of a delivered cluster, which has Mobula's libraries as jars. */
    static String product(Path dir) throws IOException {
        if (System.getProperty("tests.product") != null) return TestCluster.CLASS_PATH;
        var entries = new ArrayList<>(List.of(TestCluster.CLASS_PATH));
        for (Path jar : modules(dir)) entries.add(jar.toString());
        return String.join(File.pathSeparator, entries);
    }

    /** The jars of the modules that {@code mobula-ml} depends on. Folders of classes are packed into {@code dir}. */
    static List<Path> modules(Path dir) throws IOException {
        var jars = new ArrayList<Path>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Matcher module = MODULE.matcher(entry);
            if (!module.matches() || module.group(1).equals("all")) continue;
            Path built = Path.of(entry);
            jars.add(
                    Files.isDirectory(built)
                            ? pack(built, dir.resolve("mobula-" + module.group(1) + "-1.jar"))
                            : built);
        }
        return jars;
    }

    private static Path pack(Path classes, Path jar) throws IOException {
        try (var out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(
                        new JarEntry(classes.relativize(file).toString().replace(File.separatorChar, '/')));
                Files.copy(file, out);
                out.closeEntry();
            }
        }
        return jar;
    }
}
