package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the tests that the arguments of {@code mobula test} name. */
final class TestSelection {
    private TestSelection() {}

    static List<Check> parse(Checkout checkout, List<String> words) throws IOException {
        Optional<String> module = Optional.empty();
        var names = new ArrayList<String>();
        var properties = new ArrayList<String>();
        for (String word : words) {
            if (word.startsWith("-D")) properties.add(property("test", word));
            else if (word.startsWith("-")) throw Help.refusal("test", "Unknown option " + word);
            else if (module.isEmpty() && Files.exists(checkout.resolve(word + "/pom.xml")))
                module = Optional.of(Path.of(word).normalize().toString());
            else names.add(word);
        }
        if (!names.isEmpty()) return ofClasses(checkout, module, names, properties);
        return ofModule(
                checkout, module.orElseThrow(() -> Help.refusal("test", "Name a module or a test class")), properties);
    }

    /** Reads an argument that begins with {@code -D} as Maven does. Refuses those that only Surefire would follow. */
    static String property(String command, String word) {
        if (word.matches("-D(test|groups|excludedGroups|argLine|jvm|skipTests|(maven\\.)?surefire\\..*)(=.*)?"))
            throw Help.refusal(command, word + " has an effect only in ./mvnw test");
        return word.contains("=") ? word : word + "=true";
    }

    private static List<Check> ofModule(Checkout checkout, String module, List<String> properties) throws IOException {
        List<Check> tests = TestClass.in(checkout, List.of(module)).stream()
                .filter(test -> !test.matches("*RaceTest"))
                .<Check>map(test -> check(test, properties))
                .toList();
        if (tests.isEmpty()) throw new Failure(module + " has no tests of its own. Name one of the modules in it.");
        return tests;
    }

    private static List<Check> ofClasses(
            Checkout checkout, Optional<String> module, List<String> names, List<String> properties)
            throws IOException {
        List<TestClass> classes =
                TestClass.in(checkout, module.isPresent() ? List.of(module.get()) : checkout.modules());
        var checks = new ArrayList<Check>();
        for (String name : names) {
            String[] classAndMethod = name.split("#", 2);
            List<Check.Tests> found = classes.stream()
                    .filter(test -> test.matches(classAndMethod[0]))
                    .map(test -> check(test, properties))
                    .map(tests -> classAndMethod.length == 1 ? tests : tests.only(classAndMethod[1]))
                    .toList();
            if (!checks.addAll(found))
                throw new Failure("There is no module or test class " + classAndMethod[0]
                        + module.map(folder -> " in " + folder).orElse("") + ". For help, run: mobula test --help");
        }
        return Catalog.join(checks);
    }

    private static Check.Tests check(TestClass test, List<String> properties) {
        return TestJvm.Setup.haveLongSizes(properties)
                ? Check.Tests.all(test, properties)
                : Check.Tests.usual(test, properties);
    }
}
