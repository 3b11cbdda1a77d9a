package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** All checks of a clone, and the selections that the options of {@code mobula verify} name. It needs no build. */
final class Catalog {
    /** These tests read all classes or pages, and so name none of them. */
    private static final String OF_EVERYTHING =
            "{*Architecture,Rooms,PublicApi,StoredClasses,RecordSchemas,ErrorsPage}Test";

    private final Checkout checkout;
    private final List<String> properties;
    private final List<TestClass> classes;
    private final Programs programs;
    private final JavaLinters linters;

    /** @param properties for the JVMs of the tests, as in {@code -Dtests.seed=7} */
    Catalog(Checkout checkout, List<String> properties) throws IOException {
        this.checkout = checkout;
        this.properties = properties;
        classes = TestClass.in(checkout, checkout.modules());
        programs = new Programs(checkout);
        linters = new JavaLinters(checkout);
    }

    List<Check> unitTests() {
        return usualTests(test -> !test.isIntegrationTest() && !test.isSearch());
    }

    /** Everything but the slow checks, and but the linters of Java. */
    List<Check> usual() {
        return join(usualTests(_ -> true), programs.usual());
    }

    /** The tests of the Python package with the oldest and the newest Python. */
    List<Check> otherPythons() {
        return new PythonTests(checkout).withOldestAndNewest();
    }

    /** CI has no time for a third run of pytest. The tests in Java still start workers with the machine's Python. */
    List<Check> usualOfCi() {
        String replaced = programs.pytest().name();
        return join(
                usual().stream().filter(check -> !check.name().equals(replaced)).toList(), otherPythons());
    }

    List<Check> slow() throws IOException {
        var checks = new ArrayList<Check>();
        for (TestClass test : classes) Check.Tests.slow(test, properties).ifPresent(checks::add);
        checks.addAll(programs.slow());
        checks.add(linters.formatOfAll());
        for (String module : checkout.modules()) checks.add(linters.ofModule(module));
        return checks;
    }

    List<Check> full() throws IOException {
        return join(
                usual(), slow(check -> check.parts().contains(Part.LINT) && !Checkout.isModelExample(check.module())));
    }

    List<Check> slowWithoutInstallations() throws IOException {
        return slow(check -> check instanceof Check.Tests tests
                && Set.of(Need.RELEASE).containsAll(tests.setup().needs()));
    }

    private List<Check> slow(Predicate<Check> filter) throws IOException {
        return slow().stream().filter(filter).toList();
    }

    List<Check> parts(Collection<Part> parts) throws IOException {
        return slow(check -> !Collections.disjoint(check.parts(), parts));
    }

    List<Check> needing(Need need) throws IOException {
        return slow(check -> check.needs().contains(need));
    }

    /** @param names the first words of methods of {@code ClientsIT} */
    List<Check> clients(List<String> names) throws IOException {
        if (names.isEmpty()) return needing(Need.CLIENTS);
        return List.of(((Check.Tests) needing(Need.CLIENTS).getFirst()).only(String.join("*+", names) + "*"));
    }

    /** @param names the names of the modules' folders; none selects all */
    List<Check> javaModels(List<String> names) throws IOException {
        List<Check> all = needing(Need.NATIVE_LIBRARIES);
        var checks = new ArrayList<>(names.isEmpty() ? all : List.of());
        for (String name : names)
            if (!checks.addAll(all.stream()
                    .filter(check -> Path.of(check.module()).endsWith(name))
                    .toList())) throw Help.refusal("verify", "No module with models is named " + name);
        return join(
                checks,
                checks.stream().map(Check::module).map(linters::ofModule).toList());
    }

    /** The checks of every run of CI. */
    List<Check> fixed(Changes changes) throws IOException {
        return join(usualOfCi(), linters.of(changes), clients(List.of("alerts")));
    }

    /** The slow checks that one run of CI adds to those. */
    List<Check> share(Changes changes, Times times) throws IOException {
        long day = LocalDate.ofInstant(Changes.lastCommit(checkout), ZoneOffset.UTC)
                .toEpochDay();
        return new SlowShare(times, SlowShare.OF_CI)
                .choose(
                        slow(),
                        check -> changes.touch(subjectOf(check.module()))
                                && !check.parts().contains(Part.LINT),
                        day);
    }

    /** The tests in {@code runtime/tests} and {@code ml-lib/all} are for all modules beside them. */
    private static String subjectOf(String module) {
        return module.replaceFirst("/(tests|all)$", "");
    }

    /**
     * The linters for the changed files, the tests of their modules, and the other tests that name what has changed. Slow
     * tests run only if their own class has changed.
     */
    List<Check> nearest(Changes changes) throws IOException {
        Set<String> modules = changes.modules();
        Set<String> users = new Modules(checkout).withUsers(modules);
        List<String> names = changes.files().stream()
                .flatMap(Catalog::namesInTests)
                .distinct()
                .toList();
        List<Check> tests = usualTests(test -> modules.contains(test.module())
                || (users.contains(test.module()) && test.matches(OF_EVERYTHING))
                || (changes.haveEnding(".md") && test.matches("LinksTest"))
                || names.stream().anyMatch(test.source()::contains));
        List<Check> edited = slow(check ->
                check instanceof Check.Tests slow && names.contains(slow.test().className()));
        return join(tests, edited, linters.of(changes), programs.affectedBy(changes));
    }

    /** Those, and all tests of the modules that use a changed module. */
    List<Check> affected(Changes changes) throws IOException {
        Set<String> users = new Modules(checkout).withUsers(changes.modules());
        boolean ofLauncher = changes.touch("mobula") || changes.touch("bin");
        return join(
                nearest(changes),
                usualTests(test -> users.contains(test.module()) || (ofLauncher && test.isIntegrationTest())),
                ofLauncher || users.contains(programs.pytest().module()) ? List.of(programs.pytest()) : List.of());
    }

    /** A test names a file by the end of its path, and a class also in an import. */
    private static Stream<String> namesInTests(String file) {
        String name = Path.of(file).getFileName().toString();
        if (!name.contains(".")) return Stream.of(name + "\"");
        return Stream.of(
                name, file.replaceFirst(".*/src/\\w+/java/(.*)\\.java", "$1").replace('/', '.'));
    }

    private List<Check> usualTests(Predicate<TestClass> filter) {
        return classes.stream()
                .filter(test -> !Checkout.isModelExample(test.module()) && !test.isAllSlow())
                .filter(filter)
                .<Check>map(test -> Check.Tests.usual(test, properties))
                .toList();
    }

    /** Each check once, in the order of the lists. */
    @SafeVarargs
    static List<Check> join(List<Check>... lists) {
        var byName = new LinkedHashMap<String, Check>();
        for (List<Check> list : lists) for (Check check : list) byName.putIfAbsent(check.name(), check);
        return List.copyOf(byName.values());
    }
}
