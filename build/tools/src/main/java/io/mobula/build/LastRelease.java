package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The last release, built from the history of the repository, once for each user. */
final class LastRelease {
    private static final String COMMIT = "f9ca2fbd";

    private LastRelease() {}

    /** Is empty if the release is not built. The tests that need it are then skipped. */
    static Optional<String> classPath(Checkout checkout) throws IOException {
        return isBuilt() ? Optional.of(checkout.classPathOf(folder().resolve("dist"))) : Optional.empty();
    }

    static void build(Checkout checkout) throws IOException {
        if (isBuilt()) return;
        Path archive = Cleanup.temporaryFolder("release").resolve("source.tar");
        if (!Command.of("git", "-C", checkout.root(), "archive", "--output", archive, COMMIT)
                .succeeds(System.err::println))
            throw new Failure("This clone lacks the release " + COMMIT + ". Run: git fetch --unshallow");
        Folders.delete(folder());
        Command.of("tar", "-x", "-f", archive, "-C", Files.createDirectories(folder()))
                .run();
        for (String wrapper : List.of("mvnw", ".mvn")) { // The release's own mvnw needs an installed Maven.
            Folders.delete(folder().resolve(wrapper));
            Folders.copy(checkout.resolve(wrapper), folder().resolve(wrapper));
        }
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
