package io.mobula.reuse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The resources that Linux holds for this process: open files and sockets, mapped files with native libraries, and
 * child processes.
 *
 * @param facts a sentence for each resource
 */
record ProcessResources(Set<String> facts) {
    static final Path SELF = Path.of("/proc/self");

    /** Parts of the names of files that the JDK and the C library open on demand, and keep. */
    private static final List<String> OPENED_ON_DEMAND = List.of(
            "anon_inode:[eventpoll]", "anon_inode:[eventfd]", "/dev/random", "/dev/urandom", "/libnss_", "/libresolv");

    /** A warm JVM points these descriptors at its caller's streams. */
    private static final Set<String> STANDARD_STREAMS = Set.of("0", "1", "2");

    private static final String JDK = realPath(System.getProperty("java.home")) + File.separator;
    private static final Set<String> CLASS_PATH = classPath();

    static ProcessResources now() throws IOException {
        SocketChannel.open().close(); // with its first channel, the JDK opens a socket for itself
        var facts = new LinkedHashSet<String>();
        ProcessHandle.current().children().forEach(child -> facts.add("the process " + child.pid() + " still runs"));
        for (String mapping : Files.readAllLines(SELF.resolve("maps"), ISO_8859_1)) {
            int path = mapping.indexOf('/');
            if (path >= 0 && !belongsToJvm(mapping.substring(path)))
                facts.add(mapping.substring(path) + " is still in memory");
        }
        Path descriptors = SELF.resolve("fd").toRealPath();
        try (DirectoryStream<Path> links = Files.newDirectoryStream(descriptors)) {
            for (Path link : links) {
                if (STANDARD_STREAMS.contains(link.getFileName().toString())) continue;
                try {
                    Path file = Files.readSymbolicLink(link);
                    if (!file.equals(descriptors) && !belongsToJvm(file.toString()))
                        facts.add(file + " is still open, as descriptor " + link.getFileName());
                } catch (NoSuchFileException closed) {
                    // Another thread has closed it meanwhile.
                }
            }
        }
        return new ProcessResources(facts);
    }

    Optional<String> addedSince(ProcessResources before) {
        return facts.stream().filter(fact -> !before.facts.contains(fact)).findFirst();
    }

    /** AWT does not count, because it has many global settings. */
    private static boolean belongsToJvm(String file) {
        if (file.startsWith(JDK)) return !file.endsWith("/libawt.so");
        return CLASS_PATH.contains(file) || OPENED_ON_DEMAND.stream().anyMatch(file::contains);
    }

    private static Set<String> classPath() {
        var files = new HashSet<String>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1))
            files.add(realPath(entry));
        return files;
    }

    private static String realPath(String file) {
        try {
            return Path.of(file).toRealPath().toString();
        } catch (IOException missing) {
            return file;
        }
    }
}
