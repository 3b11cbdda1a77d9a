package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs the tests of the Python package, with the machine's Python or with a chosen one. */
record PythonTests(Checkout checkout) {
    static final String MODULE = "ml-lib/python";

    /** The oldest version that the package accepts, and the newest release of Python. */
    static final List<String> OF_CI = List.of("3.10", "3.15");

    private static final String FOLDER = MODULE + "/src/test/python";
    private static final List<String> IN_A_LOG = List.of("--quiet", "-rsfE", "--durations=20");

    Check withMachinesPython() {
        return new Check.Program(
                "pytest",
                List.of(MODULE),
                Check.Load.SHARED,
                Set.of(),
                () -> List.of(pytest(PythonEnvironment.tools(checkout), IN_A_LOG)),
                nextStep("python3"));
    }

    List<Check> withOldestAndNewest() {
        return OF_CI.stream()
                .<Check>map(version -> new Check.Program(
                        "pytest with Python " + version,
                        List.of(MODULE),
                        Check.Load.SHARED,
                        Set.of(),
                        () -> List.of(pytest(PythonEnvironment.tools(checkout, version), IN_A_LOG)),
                        nextStep(version)))
                .toList();
    }

    private static Optional<String> nextStep(String python) {
        return Optional.of("To run it alone: ./mobula test --python " + python);
    }

    /** {@code mobula test --python}: takes a version or an interpreter, and then pytest's arguments. */
    void run(List<String> words) throws IOException {
        if (words.isEmpty() || words.getFirst().startsWith("-"))
            throw Help.refusal("test", "--python needs a version such as 3.10, or an interpreter");
        Path tools = PythonEnvironment.tools(checkout, words.getFirst());
        checkout.buildJars();
        List<String> arguments = words.stream()
                .skip(1)
                .map(word -> word.matches("test_\\w+\\.py(::.*)?") ? FOLDER + "/" + word : word)
                .toList();
        pytest(tools, arguments).run();
    }

    private Command pytest(Path tools, List<String> arguments) {
        return TestCommands.python(checkout, tools, "pytest").with("-o", "testpaths=" + FOLDER, arguments);
    }
}
