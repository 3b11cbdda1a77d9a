package io.mobula.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The formatter, Error Prone and NullAway for chosen files. They have the settings of the Maven profile {@code checks}. */
record JavaLinters(Checkout checkout) {
    /** More files would not fit into one argument. */
    private static final int MAX_NAMED_FILES = 2000;

    private static final Pattern PROPERTY = Pattern.compile("\\$\\{(.+?)}");

    Check ofModule(String module) {
        return new Check.Program(
                module + " Error Prone",
                module,
                Check.Load.BACKGROUND,
                Set.of(Part.LINT),
                () -> errorProne(List.of(module), _ -> true));
    }

    Check formatOfAll() {
        return format("format of all Java files", Set.of(Part.LINT), List.of());
    }

    List<Check> of(Changes changes) throws IOException {
        List<Path> files = changes.files().stream()
                .filter(file -> file.endsWith(".java"))
                .map(checkout::resolve)
                .filter(Files::exists)
                .toList();
        if (files.isEmpty()) return List.of();
        String names = files.stream()
                .map(file -> Pattern.quote(file.getFileName().toString()))
                .collect(Collectors.joining("|", ".*/(", ")"));
        List<String> selection = files.size() > MAX_NAMED_FILES ? List.of() : List.of("-DspotlessFiles=" + names);
        Check format = format("format of changed files", Set.of(), selection);
        List<String> modules = checkout.modules().stream()
                .filter(module -> files.stream().anyMatch(file -> file.startsWith(checkout.resolve(module + "/src"))))
                .toList();
        if (modules.isEmpty()) return List.of(format);
        return List.of(
                format,
                new Check.Program(
                        "Error Prone for changed files",
                        modules,
                        Check.Load.BACKGROUND,
                        Set.of(),
                        () -> errorProne(modules, Set.copyOf(files)::contains),
                        Optional.empty()));
    }

    private Check format(String name, Set<Part> parts, List<String> selection) {
        String remedy = "To format the source: JAVA_HOME=$(bin/find-jdk) ./mvnw -Pmodels -pl . -amd spotless:apply";
        return new Check.Program(
                name, List.of("build"), Check.Load.BACKGROUND, parts, () -> spotless(selection), Optional.of(remedy));
    }

    private List<Command> spotless(List<String> selection) {
        return List.of(new Maven(checkout)
                .command("--quiet", "-Pmodels", "-pl", ".", "-amd", "--fail-at-end", selection, "spotless:check")
                .variable("MAVEN_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"));
    }

    private List<Command> errorProne(List<String> modules, Predicate<Path> isChosen) throws IOException {
        Path folder = Cleanup.temporaryFolder("lint");
        var compilations = new ArrayList<Path>();
        for (String module : modules)
            for (String kind : List.of("main", "test")) {
                List<String> files = Folders.walk(checkout.resolve(module + "/src/" + kind + "/java")).stream()
                        .filter(file -> file.toString().endsWith(".java") && !file.endsWith("module-info.java"))
                        .filter(isChosen)
                        .map(Path::toString)
                        .toList();
                if (files.isEmpty()) continue;
                List<String> arguments = options(module, kind, Files.createTempDirectory(folder, "classes"));
                arguments.addAll(files);
                compilations.add(Files.write(folder.resolve("arguments" + compilations.size()), arguments));
            }
        return List.of(Command.of(Checkout.JAVA, Files.readAllLines(checkout.resolve(".mvn/jvm.config")))
                .with("-XX:+UseSerialGC", "-Xmn256m", "-XX:TieredStopAtLevel=1", "-cp", classPath(Modules.RUNNER))
                .with("io.mobula.runner.Compilations", compilations));
    }

    private List<String> options(String module, String kind, Path classes) throws IOException {
        var options = new ArrayList<>(Xml.texts(
                checkout.resolve("pom.xml"), "//profile[id='checks']//plugin/configuration/compilerArgs/arg"));
        options.addAll(List.of("-parameters", "-proc:none", "-d", classes.toString(), "-cp", classPath(module)));
        options.addAll(List.of("-processorpath", classPath(Modules.RUNNER)));
        String nullAway = kind.equals("main") ? "${nullaway.flags}" : "-Xep:NullAway:OFF";
        options.add(expand("-Xplugin:ErrorProne ${errorprone.flags} " + nullAway, properties(module)));
        return options;
    }

    private String classPath(String module) throws IOException {
        return String.join(File.pathSeparator, new Modules(checkout).classPath(module));
    }

    /** The properties of the module's POM, and of the POMs in the folders above it. */
    private Map<String, String> properties(String module) throws IOException {
        var properties = new HashMap<String, String>();
        for (Path folder = checkout.resolve(module); folder.startsWith(checkout.root()); folder = folder.getParent())
            if (Files.exists(folder.resolve("pom.xml")))
                Xml.elements(folder.resolve("pom.xml"), "/project/properties/*").forEach(properties::putIfAbsent);
        return properties;
    }

    private static String expand(String text, Map<String, String> properties) {
        return PROPERTY.matcher(text)
                .replaceAll(name -> Matcher.quoteReplacement(expand(properties.get(name.group(1)), properties)));
    }
}
