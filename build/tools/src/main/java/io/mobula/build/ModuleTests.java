package io.mobula.build;

import static java.util.stream.Collectors.groupingBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code mobula test}: builds what some tests need, and runs them. */
final class ModuleTests {
    private static final String HELP = """
            Usage: mobula test [MODULE] [CLASS[#METHOD] ...] [-DNAME=VALUE ...]
                   mobula test --python VERSION|INTERPRETER [ARGUMENT OF pytest ...]

            Builds what these tests need, as far as it has changed, and runs them. It leaves out the linters: run
            `mobula verify --changed` before a commit.

              mobula test SearchSpaceTest               one class, in each module that has it
              mobula test ml-lib/tune                   all tests of a module, but the searches for races (*RaceTest)
              mobula test runtime/wire 'Job*Test'       some classes of a module
              mobula test StrictTest -Dtests.long=true  also the slow tests, with the servers or models that they need
              mobula test --python 3.10                 the Python package; micromamba installs that version once
              mobula test --python python3 test_runs.py one file of its tests, with the machine's Python

            The output of the tests in Java is in target/test.
            """;

    private ModuleTests() {}

    static void run(Checkout checkout, List<String> words) throws IOException {
        if (Help.printIfAsked(words, HELP)) return;
        if (!words.isEmpty() && words.getFirst().equals("--python")) {
            new PythonTests(checkout).run(words.subList(1, words.size()));
            return;
        }
        var time = new Stopwatch();
        List<Check> checks = TestSelection.parse(checkout, words);
        Path folder = checkout.resolve("target/test");
        var results = new Results(folder, checks.size(), Results.Missing.SKIPS, System.out);
        var queue = new CheckQueue(checks, Times.read(checkout.resolve(Times.RECORDED)));
        Worker.runAll(
                queue,
                VerifyOptions.defaultJobs(),
                TestBuild.compile(checkout, checks).complete(),
                results);
        results.printSummary();
        if (results.haveFailure()) throw new Failure("Failed after " + time + ".");
        for (List<Check> named : checks.stream()
                .collect(groupingBy(check -> ((Check.Tests) check).methods()))
                .values())
            if (named.stream().noneMatch(results::hasPassed))
                throw new Failure("No test has run in " + named.getFirst().name()
                        + ". Check the name of the method. A slow test needs -Dtests.long=true, and " + folder
                        + " says why a test was skipped.");
        IO.println("Passed in " + time + ".");
    }
}
