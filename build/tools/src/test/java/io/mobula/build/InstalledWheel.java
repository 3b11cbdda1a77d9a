package io.mobula.build;

import static io.mobula.build.Outside.CHECKOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Mobula in a new virtual environment, which is not activated. Its programs find no Java, Python or uv on their PATH.
 *
 * @param name the file name of the wheel {@code mobula}
 * @param dist the installed folder with the jars
 */
record InstalledWheel(Outside outside, String name, Path dist) {
    /** The space shows whether the scripts quote their paths. */
    private static final String ENVIRONMENT = "my venv";

    /** The wheels of {@code mobula package --wheels}. pip is given only the first, and finds its parts. */
    static InstalledWheel inParts(Outside outside) throws IOException {
        Outside.run(CHECKOUT.mobula("package", "--wheels", outside.folder()).withoutVariable("MOBULA_WHEEL"));
        return install(outside);
    }

    static InstalledWheel wholeWithoutJava(Outside outside) throws IOException {
        Path pip = PythonEnvironment.programs(CHECKOUT, List.of("tools")).resolve("pip");
        Outside.run(outside.command(pip, "wheel", "--quiet", "--no-deps", CHECKOUT.root())
                .variable("MOBULA_WHEEL", "any"));
        return install(outside);
    }

    private static InstalledWheel install(Outside outside) throws IOException {
        Path folder = outside.folder().toRealPath();
        Path wheel = Folders.list(folder, "mobula-*.whl").getFirst();
        Path environment = folder.resolve(ENVIRONMENT);
        outside.run("python3", "-m", "venv", environment);
        Outside.run(PythonEnvironment.pipInstall(environment, "--find-links", folder, wheel));
        linkOtherPrograms(Files.createDirectory(folder.resolve("path")));
        Path library = Folders.list(environment.resolve("lib"), "python3*").getFirst();
        Path root = Folders.list(library.resolve("site-packages/mobula.parts"), "*").stream()
                .findFirst()
                .orElse(library.resolve("site-packages/mobula/_dist"));
        return new InstalledWheel(outside, wheel.getFileName().toString(), root.resolve("dist"));
    }

    private static void linkOtherPrograms(Path folder) throws IOException {
        for (Path program : Folders.list(Path.of("/usr/bin"), "*"))
            if (!program.getFileName().toString().matches("(java|python|uv).*"))
                Files.createSymbolicLink(folder.resolve(program.getFileName()), program);
    }

    String licences() throws IOException {
        return Files.readString(dist.resolveSibling("LICENCES.txt"));
    }

    Command python(Path script) {
        return command("python").with(script).in(script.getParent());
    }

    Command mobula(Object... words) {
        return command("mobula").with(words);
    }

    /** JAVA_HOME names a JDK, which only a wheel without a runtime may use. */
    private Command command(String program) {
        return outside.command(outside.folder().resolve(ENVIRONMENT, "bin", program))
                .variable("PATH", outside.folder().resolve("path"))
                .variable("XDG_CACHE_HOME", outside.folder().resolve("cache"))
                .variable("JAVA_HOME", Checkout.JDK)
                .withoutVariable("MOBULA_JDK");
    }
}
