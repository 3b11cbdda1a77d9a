package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The source of a test class.
 *
 * @param module the module's folder, relative to the root of the clone
 * @param path the folders of the package and the name of the class. Maven selects exactly this class by it
 */
record TestClass(String module, String path, Path file) {
    private static final String ENDING = ".java";

    static List<TestClass> in(Checkout checkout, List<String> modules) throws IOException {
        var classes = new ArrayList<TestClass>();
        for (String module : modules) {
            Path sources = checkout.resolve(module + "/src/test/java");
            for (Path file : Folders.walk(sources)) {
                String path = sources.relativize(file).toString();
                if (path.endsWith("Test" + ENDING) || path.endsWith("IT" + ENDING))
                    classes.add(new TestClass(module, path.substring(0, path.length() - ENDING.length()), file));
            }
        }
        return classes;
    }

    /** The classes of all modules whose source contains one of the texts. */
    static List<TestClass> mentioning(Checkout checkout, String... texts) throws IOException {
        var found = new ArrayList<TestClass>();
        for (TestClass test : in(checkout, checkout.modulesWithTests()))
            if (Stream.of(texts).anyMatch(Files.readString(test.file)::contains)) found.add(test);
        return found;
    }

    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    boolean matches(String glob) {
        return file.getFileSystem().getPathMatcher("glob:" + glob + ENDING).matches(file.getFileName());
    }
}
