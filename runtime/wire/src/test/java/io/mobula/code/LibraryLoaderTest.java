package io.mobula.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.spi.ProgramSerialization;
import io.mobula.code.SuppliedLibraries.Driver;
import io.mobula.code.SuppliedLibraries.Shipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryLoaderTest {
    private static final String LIBRARY = "io.mobula.tune.Part";
    private static final String OWN = "com.acme.Own";

    private final LibraryLoaders loaders = new LibraryLoaders();
    private final List<JobLoader> jobs = new ArrayList<>();
    private List<Path> nodeJars;

    @TempDir
    private Path dir;

    @BeforeEach
    void makeJarsOfNode() throws IOException {
        nodeJars = List.of(
                Sources.jar(folderWith(LIBRARY), dir.resolve("mobula-tune-1.jar"), Map.of()),
                Sources.jar(folderWith("com.acme.Added"), dir.resolve("added-1.jar"), Map.of()));
    }

    @AfterEach
    void closeJobs() throws IOException {
        for (JobLoader job : jobs) job.close();
    }

    private Path folderWith(String type) throws IOException {
        int dot = type.lastIndexOf('.');
        String source = "package %s; public class %s implements java.io.Serializable {}"
                .formatted(type.substring(0, dot), type.substring(dot + 1));
        return Sources.compile(dir, Map.of(type.replace('.', '/') + ".java", source));
    }

    private JobLoader open(Path own) throws IOException {
        List<Shipped> code = Stream.concat(Stream.of(own), nodeJars.stream())
                .map(path -> new Shipped(path.getFileName().toString(), Optional.of(path)))
                .toList();
        jobs.add(JobLoader.open("test", code, Driver.RUNS_SHIPPED_ENGINE, new LocalJars(nodeJars)));
        return jobs.getLast();
    }

    /** Begins the next job, and returns its class of the libraries. */
    private Class<?> libraryOfNextJob(Path own) throws Exception {
        loaders.offerToNextJob();
        return open(own).loadClass(LIBRARY);
    }

    @Test
    void onlyTheLibrariesLast() throws Exception {
        Path own = folderWith(OWN);
        assertSame(libraryOfNextJob(own), libraryOfNextJob(own));
        for (String type : List.of(OWN, "com.acme.Added"))
            assertNotSame(jobs.getFirst().loadClass(type), jobs.getLast().loadClass(type));
    }

    @Test
    void aSecondJobAtTheSameTimeLoadsTheLibrariesItself() throws Exception {
        Path own = folderWith(OWN);
        var _ = libraryOfNextJob(own);
        JobLoader second = open(own);
        assertSame(second, second.loadClass(LIBRARY).getClassLoader());
    }

    @Test
    void theLibrariesSeeTheClassesAndResourcesOfTheJob() throws Exception {
        Path own = folderWith(OWN);
        Files.writeString(own.resolve("words.txt"), "hello");
        ClassLoader libraries = libraryOfNextJob(own).getClassLoader();
        assertSame(jobs.getLast().loadClass(OWN), libraries.loadClass(OWN));
        assertNotNull(libraries.getResource("words.txt"));
        assertEquals(1, libraries.resources("words.txt").count());
    }

    @Test
    void aJobWithAFileThatTheLibrariesHaveMissedGetsNewOnes() throws Exception {
        Class<?> first = libraryOfNextJob(folderWith(OWN));
        assertNull(first.getClassLoader().getResource("logback-test.xml"));
        assertThrows(ClassNotFoundException.class, () -> first.getClassLoader().loadClass("com.acme.Plugin"));

        Path configured = folderWith(OWN);
        Files.writeString(configured.resolve("logback-test.xml"), "");
        assertNotSame(first, libraryOfNextJob(configured));
        assertNotSame(first, libraryOfNextJob(folderWith("com.acme.Plugin")));
        assertSame(first, libraryOfNextJob(folderWith("com.acme.Other")));
    }

    @Test
    void aJobWithOtherPropertiesGetsNewLibrariesUntilThereAreThree() throws Exception {
        Path own = folderWith(OWN);
        try {
            for (int level = 1; level <= 4; level++) {
                System.setProperty("tests.level", Integer.toString(level));
                ClassLoader libraries = libraryOfNextJob(own).getClassLoader();
                assertEquals(level == 4, libraries.equals(jobs.getLast()));
            }
        } finally {
            System.clearProperty("tests.level");
        }
    }

    @Test
    void aClassInAPackageOfTheLibrariesSharesTheirLoader() throws Exception {
        ClassLoader libraries =
                libraryOfNextJob(folderWith("io.mobula.tune.Neighbour")).getClassLoader();
        assertSame(jobs.getLast(), libraries);
    }

    @Test
    void javaSerializationTakesBothKindsOfClassesWithEitherLoader() throws Exception {
        Class<?> library = libraryOfNextJob(folderWith(OWN));
        List<Class<?>> types = List.of(library, jobs.getLast().loadClass(OWN));
        for (Class<?> type : types)
            for (Class<?> other : types) {
                byte[] bytes = ProgramSerialization.write(type.getConstructor().newInstance(), other.getClassLoader());
                assertSame(
                        type,
                        ProgramSerialization.read(bytes, other.getClassLoader()).getClass());
            }
    }
}
