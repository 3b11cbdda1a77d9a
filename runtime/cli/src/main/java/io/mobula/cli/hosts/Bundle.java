package io.mobula.cli.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.cli.cluster.Installation;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.system.CommandFailed;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Files of this machine that a host gets as one folder. The folder never changes, so a node can run from it while
 * another release arrives.
 *
 * @param name the name of the folder, with a hash of the files' paths, sizes and times
 * @param files relative to {@code root}
 * @param bytes the size of the files
 */
record Bundle(String name, Path root, List<String> files, long bytes) {
    /** The files of a JDK that a node can use. It needs no sources, and no class archives for unusual flags. */
    private static final Pattern RUNTIME =
            Pattern.compile("release|(bin|conf|legal)/.*|lib/(?!src\\.zip|server/classes_).*");

    private static final Pattern NODE_CACHES = Pattern.compile("mobula-(node|executor)\\.aot|cached-jars/.*");
    private static final int HASH_LENGTH = 13;
    private static final int BUFFER_BYTES = 1 << 16;

    static Bundle ofJava(Installation installation) throws IOException {
        return of("java", installation.java().getParent().getParent(), RUNTIME.asMatchPredicate());
    }

    static Bundle ofJars(Installation installation) throws IOException {
        return of("mobula", dist(installation), jars(installation)::contains);
    }

    /** The jars with their AOT caches, which fit only the installation's own Java. */
    static Bundle ofJarsAndCaches(Installation installation) throws IOException {
        if (JvmCommand.Cache.NODE.beside(installation.classPath()).isEmpty()) return ofJars(installation);
        return of("mobula", dist(installation), NODE_CACHES.asMatchPredicate().or(jars(installation)::contains));
    }

    /** The paths of the jars in their bundle, in the order of the class path. */
    static List<String> jars(Installation installation) {
        Path dist = dist(installation);
        List<String> jars = classPath(installation)
                .map(jar -> dist.relativize(jar).toString())
                .toList();
        if (!jars.stream().allMatch(jar -> jar.matches("lib/[^/]+\\.jar")))
            throw new CommandFailed(
                    "This command does not run from an installation that can be copied. Use the `mobula` of a clone, an archive or a wheel.");
        return jars;
    }

    private static Stream<Path> classPath(Installation installation) {
        return Stream.of(installation.classPath().split(File.pathSeparator)).map(Path::of);
    }

    private static Path dist(Installation installation) {
        return classPath(installation)
                .findFirst()
                .orElseThrow()
                .resolve("../..")
                .normalize();
    }

    /** Follows links, because the JDK of a distribution has its settings and certificates in /etc. */
    private static Bundle of(String kind, Path root, Predicate<String> wanted) throws IOException {
        List<String> files;
        try (Stream<Path> all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            files = all.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .filter(wanted)
                    .sorted()
                    .toList();
        }
        var listing = new StringBuilder();
        long bytes = 0;
        for (String file : files) {
            long size = Files.size(root.resolve(file));
            listing.append(file + " " + size + " " + Files.getLastModifiedTime(root.resolve(file)) + "\n");
            bytes += size;
        }
        String hash = UUID.nameUUIDFromBytes(listing.toString().getBytes(UTF_8)).toString();
        return new Bundle(kind + "-" + hash.substring(0, HASH_LENGTH), root, files, bytes);
    }

    /** Writes a compressed tar archive. It keeps the times of the jars, without which Java would not use the caches. */
    void pack(Path archive) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("tar", "-chf", "-"));
        command.addAll(files);
        Process tar = new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (InputStream packed = tar.getInputStream();
                OutputStream file = Files.newOutputStream(archive);
                var compressed = new FastGzip(file)) {
            packed.transferTo(compressed);
        }
        if (tar.waitFor() != 0) throw new IOException("tar ended with exit code " + tar.exitValue());
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream target) throws IOException {
            super(target, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
