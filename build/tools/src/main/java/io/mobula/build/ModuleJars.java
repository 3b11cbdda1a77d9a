package io.mobula.build;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Builds a module that is not in {@code dist/lib}: an optional one, or an example with a real model. */
final class ModuleJars {
    private static final String LIBRARIES = "target/libraries.txt";

    private ModuleJars() {}

    /** Puts the module's jar, and those of its libraries that {@code dist/lib} lacks, into {@code dist/modules/NAME}. */
    static void buildOptional(Checkout checkout, String name) throws IOException {
        Path fresh = Jars.newFolder(checkout.dist());
        Path module = build(checkout, "the module " + name, "ml-lib/" + name);
        String own = "mobula-" + name + "-" + Version.of(checkout).name() + ".jar";
        Files.copy(module.resolve("target", own), fresh.resolve(own));
        for (String entry : Files.readString(module.resolve(LIBRARIES)).strip().split(File.pathSeparator, -1)) {
            Path jar = Path.of(entry);
            if (!entry.isEmpty() && !Files.exists(checkout.dist().resolve("lib").resolve(jar.getFileName())))
                Files.copy(jar, fresh.resolve(jar.getFileName()));
        }
        Path folder =
                Files.createDirectories(checkout.dist().resolve("modules")).resolve(name);
        Folders.delete(folder);
        Files.move(fresh, folder);
    }

    /** Leaves the classes, the class path of the libraries and a stamp in the example's folder {@code target}. */
    static void buildExample(Checkout checkout, String name) throws IOException {
        String module = "examples/models/" + name;
        Path target = Files.createDirectories(checkout.resolve(module + "/target"));
        Path stamp = Files.write(target.resolve(Jars.STAMP + ".new"), new byte[0]);
        build(checkout, "the example " + name, module);
        Files.move(stamp, target.resolve(Jars.STAMP), StandardCopyOption.REPLACE_EXISTING);
    }

    private static Path build(Checkout checkout, String title, String module) throws IOException {
        var time = new Stopwatch();
        System.err.println("Building " + title + " (once, until a source changes) ...");
        new Maven(checkout)
                .build(
                        checkout.resolve(module + "/target/build.log"),
                        _ -> {},
                        List.of("-Pmodels", "-pl", module, "-am", "-Dmaven.test.skip=true", "package"),
                        List.of("dependency:build-classpath", "-DincludeScope=runtime"),
                        "-Dmdep.outputFile=" + LIBRARIES);
        System.err.println("Built in " + time + ".");
        return checkout.resolve(module);
    }
}
