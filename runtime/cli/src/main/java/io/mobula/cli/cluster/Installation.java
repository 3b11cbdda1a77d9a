package io.mobula.cli.cluster;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Java and the jars from which a node runs. */
public record Installation(Path java, String classPath) {
    public static Installation ofThisProcess() {
        return new Installation(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> Path.of(entry).toAbsolutePath().toString())
                        .collect(Collectors.joining(File.pathSeparator)));
    }

    /** A hash of the files' paths, sizes and times, which differs after a build in the same folder too. */
    String id() {
        List<String> files = Stream.concat(Stream.of(java.toString()), Stream.of(classPath.split(File.pathSeparator)))
                .map(File::new)
                .map(file -> file + " " + file.length() + " " + file.lastModified())
                .toList();
        return Integer.toHexString(files.hashCode());
    }

    /** The content of a file that names this installation, as host.sh reads it. */
    public String text() {
        return java + "\n" + classPath + "\n";
    }
}
