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
    private static final int MAX_NAMED_FILES = 500;

    private static final Pattern PROPERTY = Pattern.compile("\\$\\{(.+?)}");

    Check ofModule(String module) {
        return new Check.Program(
                module + " Error Prone",
                module,
                Check.Load.BACKGROUND,
                Set.of(Part.LINT),
                () -> errorProne(module, _ -> true));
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
        String patterns =
                files.stream().map(file -> Pattern.quote(file.toString())).collect(Collectors.joining("|"));
        List<String> selection = files.size() > MAX_NAMED_FILES ? List.of() : List.of("-DspotlessFiles=" + patterns);
        var checks = new ArrayList<Check>();
        checks.add(format("format of changed files", Set.of(), selection));
        for (String module : checkout.modules())
            if (files.stream().anyMatch(file -> file.startsWith(checkout.resolve(module + "/src"))))
                checks.add(new Check.Program(
                        module + " Error Prone for changed files",
                        module,
                        Check.Load.BACKGROUND,
                        Set.of(),
                        () -> errorProne(module, files::contains)));
        return checks;
    }

    private Check format(String name, Set<Part> parts, List<String> selection) {
        String remedy = "To format the source: JAVA_HOME=$(bin/find-jdk) ./mvnw -Pmodels -pl . -amd spotless:apply";
        return new Check.Program(
                name, "build", Check.Load.BACKGROUND, parts, () -> spotless(selection), Optional.of(remedy));
    }

    private List<Command> spotless(List<String> selection) {
        return List.of(new Maven(checkout)
                .command("--quiet", "-Pmodels", "-pl", ".", "-amd", "--fail-at-end", selection, "spotless:check")
                .variable("MAVEN_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"));
    }

    private List<Command> errorProne(String module, Predicate<Path> isChosen) throws IOException {
        var commands = new ArrayList<Command>();
        for (String kind : List.of("main", "test")) {
            List<Path> files = Folders.walk(checkout.resolve(module + "/src/" + kind + "/java")).stream()
                    .filter(file -> file.toString().endsWith(".java") && !file.endsWith("module-info.java"))
                    .filter(isChosen)
                    .toList();
            String nullAway = kind.equals("main") ? "${nullaway.flags}" : "-Xep:NullAway:OFF";
            String plugin = expand("-Xplugin:ErrorProne ${errorprone.flags} " + nullAway, properties(module));
            if (!files.isEmpty()) commands.add(javac(module).with(plugin, files));
        }
        return commands;
    }

    private Command javac(String module) throws IOException {
        var modules = new Modules(checkout);
        List<String> jvm = Files.readAllLines(checkout.resolve(".mvn/jvm.config")).stream()
                .map(option -> "-J" + option)
                .toList();
        List<String> options =
                Xml.texts(checkout.resolve("pom.xml"), "//profile[id='checks']//plugin/configuration/compilerArgs/arg");
        return Command.of(Checkout.JDK.resolve("bin/javac"), jvm, "-J-XX:+UseSerialGC", "-J-XX:TieredStopAtLevel=1")
                .with(options, "-parameters", "-proc:none", "-d", Cleanup.temporaryFolder("lint"))
                .with("-processorpath", String.join(File.pathSeparator, modules.classPath(Modules.RUNNER)))
                .with("-cp", String.join(File.pathSeparator, modules.classPath(module)));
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
