package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The last release, built from the history of the repository, once for each user. */
final class LastRelease {
    static final String COMMIT = "bab90e384";

    private LastRelease() {}

    static String classPath(Checkout checkout) throws IOException {
        if (!isBuilt()) build(checkout);
        return checkout.classPathOf(folder().resolve("dist"));
    }

    private static void build(Checkout checkout) throws IOException {
        Path archive = Cleanup.temporaryFolder("release").resolve("source.tar");
        if (!Command.of("git", "-C", checkout.root(), "archive", "--output", archive, COMMIT)
                .succeeds(System.err::println))
            throw new Failure("This clone lacks the release " + COMMIT + ". Run: git fetch --unshallow");
        Folders.delete(folder());
        Command.of("tar", "-x", "-f", archive, "-C", Files.createDirectories(folder()))
                .run();
        Command.of(folder().resolve("bin/build-dist"))
                .variable("MAVEN_OPTS", Maven.jvmOptions())
                .run();
    }

    private static boolean isBuilt() {
        return Files.exists(folder().resolve("dist").resolve(Jars.STAMP));
    }

    private static Path folder() {
        return UserCache.folder().resolve("release-" + COMMIT);
    }
}
