package io.mobula.launch;

import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.ThisProgram;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The two parts of a program's class path.
 *
 * @param libraries Mobula's jars and those of its libraries
 * @param program the program's own jars and folders, which win over the libraries
 */
public record LaunchPath(List<Path> libraries, List<Path> program) {
    /** A system property: the number of libraries at the start of the JVM's class path. bin/common.sh sets it too. */
    private static final String LIBRARY_COUNT = "io.mobula.libraries.count";

    public LaunchPath {
        libraries = List.copyOf(libraries);
        program = List.copyOf(program);
    }

    /** Empty unless this JVM was started with {@link #librariesFirst}. */
    public static Optional<LaunchPath> ofThisJvm() {
        String count = System.clearProperty(LIBRARY_COUNT);
        if (count == null) return Optional.empty();
        List<Path> all = split(System.getProperty("java.class.path"));
        int end = Integer.parseInt(count);
        return Optional.of(new LaunchPath(all.subList(0, end), all.subList(end, all.size())));
    }

    public static List<Path> split(String classPath) {
        var entries = new ArrayList<Path>();
        for (String entry : classPath.split(File.pathSeparator, -1)) entries.add(Path.of(entry));
        return entries;
    }

    /** The class path in the order that the program expects. */
    public String programFirst() {
        return join(program, libraries);
    }

    /** The JVM's options for the order that the AOT cache needs. Use them only if there is no {@link Overlap}. */
    public List<String> librariesFirst() {
        return List.of("-D" + LIBRARY_COUNT + "=" + libraries.size(), "-cp", join(libraries, program));
    }

    /** Makes this JVM report, ship and hash its code as if it had been started with {@link #programFirst}. */
    public void publish() {
        ThisProgram.setProperty("java.class.path", programFirst());
        String own = Objects.requireNonNull(LaunchPath.class.getResource("LaunchPath.class"))
                .toString();
        int endOfJar = own.lastIndexOf("!/");
        if (endOfJar >= 0)
            ThisProgram.setProperty(ClassFiles.LIBRARIES_FIRST, own.substring(0, own.lastIndexOf('/', endOfJar) + 1));
    }

    private static String join(List<Path> first, List<Path> second) {
        var entries = new ArrayList<String>();
        for (Path entry : first) entries.add(entry.toString());
        for (Path entry : second) entries.add(entry.toString());
        return String.join(File.pathSeparator, entries);
    }
}
