package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A clone of Mobula's source. The scripts that start the product answer all questions about its jars. */
record Checkout(Path root) {
    static final Path JDK = Path.of(System.getProperty("java.home"));
    static final Path JAVA = JDK.resolve("bin/java");

    Path resolve(String path) {
        return root.resolve(path);
    }

    Path dist() {
        return root.resolve("dist");
    }

    Command mobula(Object... words) {
        return Command.of(resolve("mobula")).with(words);
    }

    /** Builds the jars in {@code dist/lib} if a source has changed. {@code bin/build-dist} explains the options. */
    void buildJars(String... options) {
        Command.of(resolve("bin/build-dist"), List.of(options)).run();
    }

    /** The jars of the product, in the order that the AOT caches need. */
    String classPath() throws IOException {
        return classPathOf(dist());
    }

    String classPathOf(Path dist) throws IOException {
        return script("dist=$1 && class_path", dist).output();
    }

    /** The flags that every JVM of the product needs. */
    List<String> jvmFlags() throws IOException {
        return script("printf '%s\\n' \"${jvm_flags[@]}\"").output().lines().toList();
    }

    /** Builds these optional modules, such as {@code data}, and returns their jars. Refuses an unknown name. */
    List<Path> optionalJars(List<String> modules) throws IOException {
        if (modules.isEmpty()) return List.of();
        return script("check_modules \"$@\" && use_modules \"$@\" && printf '%s\\n' \"${module_jars[@]}\"", modules)
                .output()
                .lines()
                .map(Path::of)
                .toList();
    }

    /** Only the Maven profile {@code models} has these modules, because their libraries are large. */
    static boolean isModelExample(String module) {
        return module.startsWith("examples/models/");
    }

    /** The folders of the modules with Java sources, relative to the root, without the report of coverage. */
    List<String> modules() throws IOException {
        var folders = new ArrayList<>(Folders.list(root, "[!.]*"));
        for (Path parent : List.copyOf(folders)) folders.addAll(Folders.list(parent, "[!.]*"));
        folders.addAll(Folders.list(resolve("examples/models"), "*"));
        return folders.stream()
                .filter(folder -> Files.exists(folder.resolve("pom.xml")) && Files.exists(folder.resolve("src")))
                .map(folder -> root.relativize(folder).toString())
                .filter(module -> !module.equals("build/coverage"))
                .toList();
    }

    /** Runs a line of bash that may use the functions of {@code bin/common.sh}. */
    Command script(String line, Object... arguments) {
        return Command.of("bash", "-c", "root=$0 && source \"$root/bin/common.sh\" && " + line, root)
                .with(arguments);
    }
}
