package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code mobula package}: makes an archive or wheels of Mobula, for machines without its source code and without Maven. */
final class Archive {
    private static final String HELP = """
            Usage: mobula package [--with MODULES | --wheels] [FOLDER]

            Writes the archive mobula-VERSION.tar.gz to FOLDER (default: dist). To use Mobula on another machine, unpack the archive
            there and run ./mobula in it. The machine needs bash and a JDK 25 or newer. LICENCES.txt in the archive lists the
            licences of the libraries.

                  --with MODULES  Also pack these optional modules for `mobula --with`, such as data,s3.
                  --wheels        Write wheels for Python instead, each small enough for PyPI. It needs python3 with pip.
                                  To install them: pip install FOLDER/mobula*.whl
                                  To remove them: pip uninstall mobula mobula-part-{libraries,java,caches}
                                  Their Java runtime cannot open windows or play sound, and lacks tools such as jshell.
                                  If jlink fails, the wheels have no Java runtime.
            """;
    private static final String README = """
            # Mobula VERSION

            Needs bash and a JDK 25 or newer.

                ./mobula demo                   # tunes, trains and serves a small model on a cluster of three processes
                ./mobula cluster up --nodes 3   # starts a cluster
                ./mobula run Program.java       # runs a program
                ./mobula --help                 # lists all commands

            To make all starts several times faster, run `bin/make-aot` once, and again after an update of the JDK. The pages in
            [docs](docs) describe commands, settings and libraries. [LICENCES.txt](LICENCES.txt) lists the licences of the libraries.
            """;
    private static final List<String> CONTENTS = List.of(
            "mobula",
            "bin/common.sh",
            "bin/demo",
            "bin/find-jdk",
            "bin/make-aot",
            "bin/warm.sh",
            "dist/lib",
            "dist/originals",
            "docs",
            "cluster-config/deploy");

    private Archive() {}

    static void run(Checkout checkout, List<String> words) throws IOException {
        if (Help.printIfAsked(words, HELP)) return;
        List<String> modules = List.of();
        Path folder = checkout.dist();
        boolean hasFolder = false;
        boolean makesWheels = false;
        for (var rest = words.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            if (word.equals("--with") && modules.isEmpty()) {
                modules = List.of((rest.hasNext() ? rest.next() : "").split(",", -1));
                checkout.script("check_modules \"$@\"", modules).run();
            } else if (word.equals("--wheels")) {
                makesWheels = true;
            } else if (hasFolder || word.startsWith("-")) {
                throw Help.refusal("package", "Cannot use the argument " + word);
            } else {
                folder = Path.of(word).toAbsolutePath().normalize();
                hasFolder = true;
            }
        }
        if (makesWheels && !modules.isEmpty()) throw Help.refusal("package", "The wheels cannot have optional modules");
        Files.createDirectories(folder);
        buildWithDashboard(checkout, makesWheels ? "--no-caches" : "--caches-now");
        if (makesWheels) writeWheels(checkout, folder);
        else IO.println(write(checkout, modules.stream().distinct().toList(), folder));
    }

    private static void buildWithDashboard(Checkout checkout, String caches) throws IOException {
        // Node.js may have been installed since the last build.
        if (Jars.lackDashboard(checkout)) Files.deleteIfExists(checkout.dist().resolve(Jars.STAMP));
        checkout.buildJars(caches);
        if (Jars.lackDashboard(checkout))
            throw new Failure("The package needs the dashboard, which could not be built.");
    }

    /** pip builds the whole wheel. The script splits it, and prints the paths of the results. */
    private static void writeWheels(Checkout checkout, Path folder) throws IOException {
        System.err.println("Building the wheels. That takes some minutes ...");
        Path scratch = Cleanup.temporaryFolder("wheel");
        Command.of("python3", "-m", "pip", "wheel", "--quiet", "--disable-pip-version-check", "--no-deps")
                .with("--wheel-dir", scratch, checkout.root())
                .run();
        Path whole = Folders.list(scratch, "*.whl").getFirst();
        Command.of("python3", checkout.resolve("ml-lib/python/src/build/split_wheel.py"), whole, folder)
                .run();
    }

    private static Path write(Checkout checkout, List<String> modules, Path folder) throws IOException {
        String version = Version.of(checkout).name();
        Path top = Files.createDirectory(Cleanup.temporaryFolder("package").resolve("mobula-" + version));
        Licences.write(checkout, top.resolve("LICENCES.txt"), modules); // It builds the modules, too.
        for (String path : CONTENTS) Folders.copy(checkout.resolve(path), top.resolve(path));
        for (String module : modules)
            Folders.copy(checkout.resolve("dist/modules/" + module), top.resolve("dist/modules/" + module));
        Files.writeString(top.resolve("README.md"), README.replace("VERSION", version));

        Path archive = folder.resolve(top.getFileName() + ".tar.gz");
        Command.of("tar", "-C", top.getParent(), "-czf", archive, top.getFileName())
                .run();
        return archive;
    }
}
