package io.mobula.cli.cluster;

import io.mobula.api.spi.AtomicFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Java and the jars from which a node runs.
 *
 * <p>{@code mobula cluster upgrade} names its own installation in a file for each node, which the supervisor of an earlier release reads. So the two lines of that file must keep their meaning.
 */
public record Installation(Path java, String classPath) {
    public static Installation ofThisProcess() {
        return new Installation(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> Path.of(entry).toAbsolutePath().toString())
                        .collect(Collectors.joining(File.pathSeparator)));
    }

    /** The folder of the first jar, with a hash of all paths. */
    public String id() {
        Path first = Path.of(classPath.split(File.pathSeparator, 2)[0]);
        return first.getParent() + "#" + Integer.toHexString((java + classPath).hashCode());
    }

    /** Asks the supervisor to run the node from this installation after its next end. */
    public void request(ClusterFolder folder, String node) {
        try {
            AtomicFile.at(file(folder, node)).write(text());
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot write " + file(folder, node), failed);
        }
    }

    /** Removes the request for this node, and returns its installation; empty if there is no readable one. */
    public static Optional<Installation> takeRequest(ClusterFolder folder, String node) {
        try {
            Optional<Installation> requested = read(file(folder, node));
            Files.delete(file(folder, node));
            return requested;
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /** The content of a file that names this installation. */
    public String text() {
        return java + "\n" + classPath + "\n";
    }

    static Optional<Installation> read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        return lines.size() < 2 ? Optional.empty() : Optional.of(new Installation(Path.of(lines.get(0)), lines.get(1)));
    }

    /** The path of a node's request, relative to the supervisor's folder. */
    public static String requestFile(String node) {
        return "nodes/" + node + ".upgrade";
    }

    private static Path file(ClusterFolder folder, String node) {
        return folder.dir().resolve(requestFile(node));
    }
}
