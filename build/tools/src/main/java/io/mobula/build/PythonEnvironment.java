package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Virtual environments with the packages of the lists {@code ml-lib/python/src/test/NAME.txt}. */
final class PythonEnvironment {
    private static final String CHECK = "import sys, venv; sys.exit(sys.version_info < (3, 11))";

    private PythonEnvironment() {}

    /**
     * Takes {@code [--link LINK] NAME...}, and prints the folder of the programs. LINK becomes a link to the environment,
     * because a POM needs a path that is known in advance.
     */
    static void run(Checkout checkout, List<String> words) throws IOException {
        boolean links = words.getFirst().equals("--link");
        Path programs = programs(checkout, words.subList(links ? 2 : 0, words.size()));
        if (links) {
            Path link = Path.of(words.get(1)).toAbsolutePath();
            Files.createDirectories(link.getParent());
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, programs.getParent());
        }
        IO.println(programs);
    }

    /** The folder with pytest, the linters, and the Python of the tests. */
    static Path tools(Checkout checkout) throws IOException {
        return programs(checkout, List.of("tools"));
    }

    /** Like {@link #tools(Checkout)}, for a version such as {@code 3.10} from conda-forge, or for an interpreter. */
    static Path tools(Checkout checkout, String python) throws IOException {
        String interpreter = python.matches("\\d+(\\.\\d+)+")
                ? CondaPrograms.install(List.of("python=" + python))
                        .resolve("python")
                        .toString()
                : python;
        return programs(checkout, interpreter, List.of("tools"));
    }

    /** Returns the folder {@code bin} of an environment with the machine's Python. */
    static Path programs(Checkout checkout, List<String> lists) throws IOException {
        if (!Command.isOnPath("python3") || !Command.of("python3", "-c", CHECK).succeeds(_ -> {}))
            throw new Failure("The tests and the site need python3 in version 3.11 or newer, with its module venv.");
        return programs(checkout, "python3", lists);
    }

    /** The environment is made once for each version of the lists and of Python. */
    private static Path programs(Checkout checkout, String python, List<String> lists) throws IOException {
        var packages = new StringBuilder();
        for (String list : lists)
            packages.append(Files.readString(checkout.resolve("ml-lib/python/src/test/" + list + ".txt")));
        String contents = packages + Command.of(python, "-VV").output();
        Path environment = UserCache.installed("python-tests", contents, folder -> {
            System.err.printf("Installing the Python packages (%s) into %s ...%n", String.join(" ", lists), folder);
            Command.of(python, "-m", "venv", folder).run();
            Path file = Files.writeString(folder.resolve("packages.txt"), packages);
            if (!pipInstall(folder, "--requirement", file).succeeds(System.err::println))
                throw new Failure("Could not install the Python packages. The lines above say why.");
        });
        return environment.resolve("bin");
    }

    static Command pipInstall(Path environment, Object... words) {
        return Command.of(environment.resolve("bin/pip"), "install", "--quiet", "--disable-pip-version-check")
                .with(words);
    }
}
