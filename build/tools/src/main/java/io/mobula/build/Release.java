package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An earlier release, built from the history of the repository, once for each user. */
record Release(String commit) {
    static final Release LAST = new Release("cddf164f1");

    String classPath(Checkout checkout) throws IOException {
        if (!isBuilt()) build(checkout);
        return checkout.classPathOf(folder().resolve("dist"));
    }

    private void build(Checkout checkout) throws IOException {
        Path archive = Cleanup.temporaryFolder("release").resolve("source.tar");
        if (!Command.of("git", "-C", checkout.root(), "archive", "--output", archive, commit)
                .succeeds(System.err::println))
            throw new Failure("This clone lacks the release " + commit + ". Run: git fetch --unshallow");
        Folders.delete(folder());
        Command.of("tar", "-x", "-f", archive, "-C", Files.createDirectories(folder()))
                .run();
        Command.of(folder().resolve("bin/build-dist"))
                .variable("MAVEN_OPTS", Maven.jvmOptions())
                .run();
    }

    private boolean isBuilt() {
        return Files.exists(folder().resolve("dist").resolve(Jars.STAMP));
    }

    private Path folder() {
        return UserCache.folder().resolve("release-" + commit);
    }
}
