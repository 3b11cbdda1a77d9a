package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The source of a test class.
 *
 * @param module the module's folder, relative to the root of the clone
 * @param className the name with its package
 * @param source the text of the class, followed by those of its superclasses in the same package
 */
record TestClass(String module, String className, String source) {
    private static final String ENDING = ".java";
    private static final Pattern SUPERCLASS = Pattern.compile("(?m)^[a-z ]*class \\w+\\s+extends (\\w+)");

    static List<TestClass> in(Checkout checkout, List<String> modules) throws IOException {
        var classes = new ArrayList<TestClass>();
        for (String module : modules) {
            Path sources = checkout.resolve(module + "/src/test/java");
            for (Path file : Folders.walk(sources)) {
                String path = sources.relativize(file).toString();
                if (!path.endsWith("Test" + ENDING) && !path.endsWith("IT" + ENDING)) continue;
                String className =
                        path.substring(0, path.length() - ENDING.length()).replace('/', '.');
                classes.add(new TestClass(module, className, withSuperclasses(file)));
            }
        }
        return classes;
    }

    private static String withSuperclasses(Path file) throws IOException {
        String source = Files.readString(file);
        Matcher superclass = SUPERCLASS.matcher(source);
        if (!superclass.find()) return source;
        Path parent = file.resolveSibling(superclass.group(1) + ENDING);
        return Files.exists(parent) && !parent.equals(file) ? source + withSuperclasses(parent) : source;
    }

    String name() {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    /** Unique among all modules, as in {@code ml-lib/tune tune.SweepTest}. */
    String title() {
        return module + " " + className.replaceFirst("^io\\.mobula\\.", "");
    }

    boolean matches(String glob) {
        Path name = Path.of(name());
        return name.getFileSystem().getPathMatcher("glob:" + glob).matches(name);
    }

    /** Whether the class or one of its methods has the tag. */
    boolean hasTag(String tag) {
        return source.contains("Tag(\"" + tag + "\")");
    }

    /** Whether the class itself has the tag {@code slow}. Only its own annotations begin a line. */
    boolean isAllSlow() {
        return source.contains("\n@Tag(\"slow\")");
    }

    boolean isIntegrationTest() {
        return className.endsWith("IT");
    }

    /** Simulations and searches for races compute for long, and wait for nothing. */
    boolean isSearch() {
        return module.startsWith("runtime/") && (className.endsWith("RaceTest") || name().contains("Sim"));
    }
}
