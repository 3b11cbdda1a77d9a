package io.mobula.workflow.debug;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.core.AttemptId;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JVM in which a Java debugger follows a step. A JVM that runs already cannot load the debugger's agent. */
public final class DebugJvm {
    /** A debugger can run any code in the JVM and needs no token, so other machines must not reach it. */
    public static final String HOST = "127.0.0.1";

    private DebugJvm() {}

    /** The command of a JVM that waits for a debugger, and then runs the step. Its variables must select the cluster. */
    public static List<String> command(AttemptId step, List<Path> jars, int port) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=" + HOST + ":" + port,
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                classPath(jars),
                DebugJvm.class.getName(),
                step.run(),
                step.path());
    }

    /** As on a node, the program keeps its versions of all libraries except Mobula's own. */
    private static String classPath(List<Path> jars) {
        List<Path> own = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, 0))
                .map(Path::of)
                .toList();
        List<Path> modules = own.stream()
                .filter(jar -> String.valueOf(jar.getFileName()).startsWith("mobula-"))
                .toList();
        return Stream.of(modules, jars, own)
                .flatMap(List::stream)
                .distinct()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** @param arguments the id of the run, and the path of the step */
    public static void main(String[] arguments) {
        int exitCode;
        try (Mobula mobula = Mobula.connect()) {
            exitCode = DebuggedStep.find(mobula, arguments[0], arguments[1], DebugJvm.class.getClassLoader())
                    .run(line -> System.out.println(PrintableText.of(line)));
        }
        System.exit(exitCode);
    }
}
