package io.mobula.workflow.cli;

import io.mobula.api.spi.PrintableText;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads the option {@code --jar}, which names a program's code. */
final class JarOption {
    private JarOption() {}

    /** The jars and folders of a class path. Throws {@link IllegalArgumentException} if one does not exist. */
    static List<Path> parse(Optional<String> classPath) {
        List<Path> jars = classPath.stream()
                .flatMap(paths -> Arrays.stream(paths.split(File.pathSeparator, 0)))
                .map(Path::of)
                .toList();
        for (Path jar : jars)
            if (!Files.exists(jar))
                throw new IllegalArgumentException("There is no file " + PrintableText.of(jar.toString()));
        return jars;
    }

    static URLClassLoader loader(List<Path> jars) throws IOException {
        var urls = new ArrayList<URL>();
        for (Path jar : jars) urls.add(jar.toUri().toURL());
        return new URLClassLoader(urls.toArray(URL[]::new), JarOption.class.getClassLoader());
    }
}
