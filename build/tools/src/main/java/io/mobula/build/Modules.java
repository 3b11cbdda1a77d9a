package io.mobula.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;

/** Compiles modules with Maven, and then answers what Maven has resolved for them. */
record Modules(Checkout checkout) {
    static final String RUNNER = "build/runner";
    private static final String CLASS_PATH = "target/test.classpath";

    /**
     * Also compiles the modules that these use.
     *
     * @param options further options of Maven
     */
    void compile(Collection<String> modules, Collection<String> options) {
        Command maven = new Maven(checkout)
                .command("-T1C", "-P!python-tools", "-am", "-pl", RUNNER + "," + String.join(",", modules))
                .with(
                        List.copyOf(options),
                        "-Dmdep.outputFile=" + CLASS_PATH,
                        "test-compile",
                        "dependency:build-classpath");
        if (!maven.succeeds(Modules::show)) throw Failure.printed("Maven", 1);
    }

    private static void show(String line) {
        Matcher begins = Jars.MODULE_BEGINS.matcher(line);
        if (begins.matches()) IO.println("  " + begins.group(1) + " " + begins.group(2));
        // Maven warns of the missing classes of a module that has only tests.
        else if (!line.startsWith("[INFO]") && !line.contains("reading dependency state") && !line.isBlank())
            IO.println(line);
    }

    /** The class path of the module's tests. */
    List<String> classPath(String module) throws IOException {
        Path folder = checkout.resolve(module);
        var entries = new ArrayList<>(List.of(folder + "/target/test-classes", folder + "/target/classes"));
        entries.addAll(
                List.of(Files.readString(folder.resolve(CLASS_PATH)).strip().split(File.pathSeparator, -1)));
        return entries;
    }

    /**
     * The settings that the module's own POM has for its tests.
     *
     * @param kind {@code environmentVariables} or {@code systemPropertyVariables}
     */
    Map<String, String> testSettings(String module, String kind) throws IOException {
        Map<String, String> settings = Xml.elements(
                checkout.resolve(module + "/pom.xml"),
                "//plugin[artifactId='maven-surefire-plugin']/configuration/" + kind + "/*");
        String target = checkout.resolve(module + "/target").toString();
        settings.replaceAll((_, value) -> value.replace("${project.build.directory}", target));
        return settings;
    }

    /** These modules, and all that use one of them, also through others. It needs no build. */
    Set<String> withUsers(Set<String> modules) throws IOException {
        var artifacts = new HashMap<String, String>();
        var dependencies = new HashMap<String, List<String>>();
        for (String module : checkout.modules()) {
            Path pom = checkout.resolve(module + "/pom.xml");
            artifacts.put(module, Xml.text(pom, "/project/artifactId"));
            dependencies.put(module, Xml.texts(pom, "//dependency/artifactId"));
        }
        var found = new TreeSet<>(modules);
        for (var open = new ArrayDeque<>(modules); !open.isEmpty(); ) {
            String used = artifacts.get(open.remove());
            dependencies.forEach((user, its) -> {
                if (its.contains(used) && found.add(user)) open.add(user);
            });
        }
        return found;
    }
}
