package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The tests that the arguments of {@code mobula test} name.
 *
 * @param tests classes or methods, as Maven's option {@code -Dtest} takes them
 * @param properties the arguments that begin with {@code -D}
 */
record TestSelection(String module, List<String> tests, List<String> properties) {
    static TestSelection parse(Checkout checkout, List<String> words) throws IOException {
        Optional<String> module = Optional.empty();
        var names = new ArrayList<String>();
        var properties = new ArrayList<String>();
        for (String word : words) {
            if (word.startsWith("-D")) properties.add(word);
            else if (word.startsWith("-")) throw Help.refusal("test", "Unknown option " + word);
            else if (module.isEmpty() && Files.exists(checkout.resolve(word + "/pom.xml")))
                module = Optional.of(word.replaceFirst("/$", ""));
            else names.add(word);
        }
        if (!names.isEmpty()) return ofClasses(checkout, module, names, properties);
        return ofModule(
                checkout, module.orElseThrow(() -> Help.refusal("test", "Name a module or a test class")), properties);
    }

    private static TestSelection ofModule(Checkout checkout, String module, List<String> properties)
            throws IOException {
        List<String> tests = TestClass.in(checkout, List.of(module)).stream()
                .filter(test -> !test.matches("*RaceTest"))
                .map(TestClass::path)
                .toList();
        if (tests.isEmpty()) throw new Failure(module + " has no tests of its own. Name one of the modules in it.");
        return new TestSelection(module, tests, properties);
    }

    private static TestSelection ofClasses(
            Checkout checkout, Optional<String> module, List<String> names, List<String> properties)
            throws IOException {
        List<TestClass> classes =
                TestClass.in(checkout, module.isPresent() ? List.of(module.get()) : checkout.modulesWithTests());
        var tests = new ArrayList<String>();
        var owners = new TreeSet<String>();
        for (String name : names) {
            String glob = name.replaceFirst("#.*", "");
            List<TestClass> found =
                    classes.stream().filter(test -> test.matches(glob)).toList();
            if (found.isEmpty())
                throw new Failure("There is no module or test class " + glob
                        + module.map(folder -> " in " + folder).orElse("") + ". For help, run: mobula test --help");
            for (TestClass test : found) {
                tests.add(test.path() + name.substring(glob.length()));
                owners.add(test.module());
            }
        }
        if (owners.size() > 1)
            throw new Failure(
                    "These tests are in several modules. Name one of them first: " + String.join(", ", owners));
        return new TestSelection(owners.first(), tests, properties);
    }
}
