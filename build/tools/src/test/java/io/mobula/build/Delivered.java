package io.mobula.build;

import static io.mobula.build.Outside.CHECKOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The unpacked archive, and a Maven repository with Mobula's artifacts. All tests of a JVM share them. */
record Delivered(Path folder) {
    /** Has the libraries that Maven has already downloaded. */
    static final Path USERS_REPOSITORY = Path.of(System.getProperty("user.home"), ".m2/repository");

    private static @Nullable Delivered made;

    static synchronized Delivered get() throws IOException {
        if (made == null) made = packAndInstall();
        return made;
    }

    private static Delivered packAndInstall() throws IOException {
        IO.println("Making the archive, and installing the artifacts ...");
        var delivered = new Delivered(Outside.create().folder());
        String packed = CHECKOUT.mobula("package", delivered.folder).output();
        Files.createDirectory(delivered.archive());
        Outside.run(Command.of("tar", "-xzf", packed, "-C", delivered.archive(), "--strip-components", 1));
        Outside.run(CHECKOUT.mobula("install", delivered.mavenOptions()));
        return delivered;
    }

    Path archive() {
        return folder.resolve("archive");
    }

    Path mobula() {
        return archive().resolve("mobula");
    }

    Path repository() {
        return folder.resolve("repository");
    }

    /** Maven for the project in this folder. */
    Command maven(Outside project, String... words) {
        Path pom = project.folder().resolve("pom.xml");
        return project.command(CHECKOUT.resolve("mvnw"), "-B", "-q", "-f", pom, mavenOptions(), List.of(words));
    }

    private List<String> mavenOptions() {
        return List.of("-Dmaven.repo.local=" + repository(), "-Dmaven.repo.local.tail=" + USERS_REPOSITORY);
    }
}
