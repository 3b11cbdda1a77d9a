package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs the command that the first argument names. {@code bin/tool} and the POMs start this file. */
final class Main {
    /** The folders between the root of the clone and this file. */
    private static final int DEPTH = 8;

    private Main() {}

    static void main(String[] arguments) throws IOException {
        Path root = Path.of(System.getProperty("jdk.launcher.sourcefile")).toRealPath();
        for (int i = 0; i <= DEPTH; i++) root = root.getParent();
        Cleanup.install();
        try {
            if (arguments.length == 0) throw Failure.ofUsage("Name a command, such as verify.");
            run(new Checkout(root), arguments[0], List.of(arguments).subList(1, arguments.length));
        } catch (Failure failure) {
            failure.print();
            System.exit(failure.exitCode());
        }
    }

    private static void run(Checkout checkout, String command, List<String> words) throws IOException {
        switch (command) {
            // ./mobula passes these on.
            case "bench" -> Benchmarks.run(checkout, words);
            case "install" -> Installation.run(checkout, words);
            case "package" -> Archive.run(checkout, words);
            case "site" -> Site.build(checkout, words);
            case "test" -> ModuleTests.run(checkout, words);
            case "verify" -> Verify.run(checkout, words);
            // A developer calls this through bin/tool.
            case "version" -> Version.set(checkout, words);
            // The scripts, the POMs and the build of the wheel call these.
            case "jars" -> Jars.build(checkout, words);
            case "module" -> ModuleJars.buildOptional(checkout, words.getFirst());
            case "example" -> ModuleJars.buildExample(checkout, words.getFirst());
            case "licences" -> Licences.write(checkout, Path.of(words.getFirst()), List.of());
            case "dashboard" -> new Dashboard(checkout).run(words);
            case "python-environment" -> PythonEnvironment.run(checkout, words);
            case "conda-programs" -> IO.println(CondaPrograms.install(words));
            default -> throw Failure.ofUsage("There is no command " + command + ".");
        }
    }
}
