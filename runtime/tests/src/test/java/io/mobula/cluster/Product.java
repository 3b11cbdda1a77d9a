package io.mobula.cluster;

import io.mobula.cli.cluster.JvmCommand;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds JVM commands that run Mobula: from the jars that {@code tests.product} names, with their AOT cache, or else
 * from this build's class folders.
 */
final class Product {
    private static final String CLASS_PATH = System.getProperty("tests.product", withoutTests());

    private Product() {}

    /** The JVM of the {@code mobula} command. Neither it nor its child processes have the test classes. */
    static JvmCommand command() {
        return JvmCommand.small(CLASS_PATH);
    }

    /** The JVM of a driver. The jar comes last on the class path, so that the AOT cache stays valid. */
    static JvmCommand with(Path jar) {
        JvmCommand command = command();
        return new JvmCommand(
                command.java(), command.classPath() + File.pathSeparator + jar, command.aotCache(), command.flags());
    }

    /** The JVM of a node that runs without a supervisor. It has a node's usual heap, because executors inherit its flags. */
    static JvmCommand node() {
        JvmCommand command = command();
        var flags = new ArrayList<>(command.flags());
        flags.removeIf(flag -> flag.matches("-Xm[nsx].*"));
        flags.addAll(List.of("-Xms48m", "-Xmx1g"));
        return new JvmCommand(
                command.java(), command.classPath(), JvmCommand.Cache.NODE.beside(command.classPath()), flags);
    }

    private static String withoutTests() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*(test-classes/?|-tests\\.jar)"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
