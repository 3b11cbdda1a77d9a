package io.mobula.bench;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * The programs of one system in a jar, as a user would build them.
 *
 * @param classPath the jar and the system's libraries
 */
record ProgramJar(Path file, String classPath) {
    /**
     * @param libraries folders with jars
     * @param sources paths within the folder of the programs
     */
    static ProgramJar compile(Folders folders, String name, List<Path> libraries, String... sources)
            throws IOException {
        String classes = folders.work().resolve(name).toString();
        Path file = folders.work().resolve(name + ".jar");
        List<String> entries = new ArrayList<>(List.of(file.toString()));
        for (Path folder : libraries) {
            try (Stream<Path> jars = Files.list(folder)) {
                jars.map(Path::toString)
                        .filter(jar -> jar.endsWith(".jar"))
                        .sorted()
                        .forEach(entries::add);
            }
        }
        String classPath = String.join(File.pathSeparator, entries);
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes, "-cp", classPath));
        for (String source : sources)
            arguments.add(folders.programs().resolve(source).toString());
        runTool("javac", arguments);
        runTool("jar", List.of("--create", "--file", file.toString(), "-C", classes, "."));
        return new ProgramJar(file, classPath);
    }

    private static void runTool(String name, List<String> arguments) throws IOException {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        if (ToolProvider.findFirst(name).orElseThrow().run(writer, writer, arguments.toArray(String[]::new)) != 0)
            throw new IOException(name + " failed: " + output);
    }

    /** The command line of this JDK's {@code java}, with no other flags than these. */
    List<String> command(List<String> flags, List<String> mainClassAndArguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath));
        command.addAll(mainClassAndArguments);
        return command;
    }
}
