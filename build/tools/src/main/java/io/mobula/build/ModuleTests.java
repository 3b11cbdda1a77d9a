package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code mobula test}: compiles one module with those that it needs, and runs its tests. */
final class ModuleTests {
    private static final String HELP = """
            Usage: mobula test [MODULE] [CLASS[#METHOD] ...] [-DNAME=VALUE ...]

            Compiles what has changed in one module and in those that it needs, and runs its tests. It leaves out the format check,
            Error Prone and NullAway: run `mobula verify --full` before a commit.

              mobula test SearchSpaceTest               one class, in the module that has it
              mobula test ml-lib/tune                   all tests of a module, but the searches for races (*RaceTest)
              mobula test runtime/wire 'Job*Test'       some classes of a module
              mobula test StrictTest -Dtests.long=true  a slow test, which is left out without this property

            The output of the tests is in MODULE/target/surefire-reports.
            """;

    /** The search for races rewrites classes of java.util. */
    private static final String FOR_RACES =
            " -XX:+EnableDynamicAgentLoading --add-opens java.base/java.util=ALL-UNNAMED";

    private ModuleTests() {}

    static void run(Checkout checkout, List<String> words) throws IOException {
        if (!Help.printIfAsked(words, HELP)) run(checkout, TestSelection.parse(checkout, words));
    }

    static void run(Checkout checkout, TestSelection selection) throws IOException {
        var time = new Stopwatch();
        String reports = selection.module() + "/target/surefire-reports";
        Folders.delete(checkout.resolve(reports));
        Command maven = new Maven(checkout)
                .briefly("-pl", selection.module(), "-am", only(selection.tests()))
                .with("-Djvm.flags=" + String.join(" ", checkout.jvmFlags()) + FOR_RACES)
                .with(selection.properties(), "test");
        if (!maven.succeeds(IO::println))
            throw new Failure("Failed after " + time + ". The output of the tests is in " + reports);
        if (!hasRunAny(checkout.resolve(reports)))
            throw new Failure("No test has run. Check the name of the method. A slow test needs -Dtests.long=true, and "
                    + reports + " says why a test was skipped.");
        System.err.println("Done in " + time + ".");
    }

    /** Maven's options for these tests alone. The other modules of the build then have no test that matches. */
    static List<String> only(List<String> tests) {
        return List.of("-Dtest=" + String.join(",", tests), "-Dsurefire.failIfNoSpecifiedTests=false");
    }

    static boolean hasRunAny(Path reports) throws IOException {
        for (Path report : Folders.list(reports, "TEST-*.xml"))
            if (Boolean.parseBoolean(Xml.text(report, "boolean(//testcase[not(skipped)])"))) return true;
        return false;
    }
}
