package io.mobula.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassPathScanTest {
    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

    @TempDir
    Path temp;

    Path dir;

    @BeforeEach
    void realFolder() throws IOException {
        dir = temp.toRealPath();
    }

    private static List<Path> scan(Object... elements) {
        String classPath = Stream.of(elements).map(Object::toString).collect(Collectors.joining(File.pathSeparator));
        return ClassPathScan.scan(classPath, "", JAVA_HOME, Path.of("").toAbsolutePath());
    }

    private Path folderWith(String... files) throws IOException {
        Path folder = Files.createTempDirectory(dir, "entry");
        for (String file : files) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.writeString(folder.resolve(file), file);
        }
        return folder;
    }

    @Test
    void keepsTheOrderAndPassesOverDoublesAndWhatDoesNotExist() throws IOException {
        Path b = folderWith("b/B.class");
        Path a = Sources.jar(folderWith("a/A.class"), dir.resolve("a.jar"), Map.of());
        assertEquals(List.of(b, a), scan(b, dir.resolve("missing.jar"), a, b, ""));
    }

    @Test
    void unpacksAProgramThatHasItsLibrariesAsJarsInside() throws IOException {
        Path library = Sources.jar(folderWith("b/B.class"), dir.resolve("lib.jar"), Map.of());
        Path layout = folderWith(
                "BOOT-INF/classes/a/A.class",
                "META-INF/rates.csv",
                "META-INF/services/of.Launcher",
                "org/springframework/boot/loader/Launcher.class");
        Files.createDirectories(layout.resolve("BOOT-INF/lib"));
        Files.copy(library, layout.resolve("BOOT-INF/lib/lib.jar"));
        Path boot = Sources.jar(
                layout,
                dir.resolve("app.jar"),
                Map.of("Spring-Boot-Classes", "BOOT-INF/classes/", "Spring-Boot-Lib", "BOOT-INF/lib/"));

        List<Path> parts = scan(boot);

        assertEquals(
                List.of("classes of app.jar", "lib.jar"),
                parts.stream().map(part -> part.getFileName().toString()).toList());
        try (JobLoader loader = JobLoader.ofPaths("driver-1", parts)) {
            assertEquals("BOOT-INF/classes/a/A.class", read(loader, "a/A.class"));
            assertEquals("META-INF/rates.csv", read(loader, "META-INF/rates.csv"));
            assertNull(loader.getResource("META-INF/services/of.Launcher"));
            assertEquals("b/B.class", read(loader, "b/B.class"));
        }
        assertEquals(parts, scan(boot));
    }

    private static String read(ClassLoader loader, String name) throws IOException {
        try (var in = loader.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void anEmptyElementMeansTheCurrentFolderWhereItHasClasses() throws IOException {
        Path library = folderWith("b/B.class");
        Path program = folderWith("Main.class");
        Path project = folderWith("data/large.bin");
        assertEquals(List.of(library, program), ClassPathScan.scan(library + ":", "", JAVA_HOME, program));
        assertEquals(List.of(library), ClassPathScan.scan(library + ":", "", JAVA_HOME, project));
    }

    @Test
    void followsTheClassPathOfManifestsAlsoTwoDeep() throws IOException {
        Path deep = Sources.jar(folderWith("c/C.class"), dir.resolve("c d.jar"), Map.of());
        Path middle = Sources.jar(
                folderWith("b/B.class"),
                dir.resolve("b.jar"),
                Map.of("Class-Path", "c%20d.jar nowhere.jar http://example.invalid/x.jar"));
        Path first = Sources.jar(
                folderWith("a/A.class"),
                dir.resolve("a.jar"),
                Map.of("Class-Path", middle.toUri().toString()));
        assertEquals(List.of(first, middle, deep), scan(first));
    }

    @Test
    void followsAManifestWhoseNameIsWrittenInSmallLetters() throws IOException {
        Path named = Sources.jar(folderWith("b/B.class"), dir.resolve("b.jar"), Map.of());
        Path jar = dir.resolve("a.jar");
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("meta-inf/manifest.mf"));
            zip.write("Manifest-Version: 1.0\r\nClass-Path: b.jar\r\n\r\nName: a/A.class\r\n"
                    .getBytes(StandardCharsets.UTF_8));
        }
        assertEquals(List.of(jar, named), scan(jar));
    }

    @Test
    void leavesMobulaAndTheJdkAtHome() throws Exception {
        Path api = Path.of(
                Mobula.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path runtime = Path.of(Manifest.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path apiJar = Files.isDirectory(api) ? Sources.jar(api, dir.resolve("api.jar"), Map.of()) : api;
        Path jdk = Path.of(System.getProperty("java.home"), "lib");
        assertEquals(List.of(), scan(api, runtime, apiJar, jdk));
    }

    @Test
    void shipsAProgramThatIsPackedTogetherWithMobula() throws IOException {
        Path fat = folderWith("io/mobula/api/Mobula.class", "io/mobula/code/Manifest.class", "com/acme/Main.class");
        Path fatJar = Sources.jar(fat, dir.resolve("fat.jar"), Map.of());
        assertEquals(List.of(fat, fatJar), scan(fat, fatJar));
    }

    @Test
    void shipsTestClassesInMobulasOwnPackages() throws Exception {
        Path tests = Path.of(
                getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
        List<Path> shipped = ClassPathScan.ofThisJvm(getClass().getClassLoader());
        assertTrue(shipped.contains(tests.toRealPath()), shipped.toString());
        assertFalse(shipped.stream().anyMatch(entry -> Files.exists(entry.resolve("io/mobula/code/Manifest.class"))));
    }

    @Test
    void addsWhatTheProgramsLoadersHaveBesideTheClassPath() throws Exception {
        Path server = Sources.jar(folderWith("a/A.class"), dir.resolve("a server.jar"), Map.of());
        Path classes = folderWith("b/B.class");
        Path api = Path.of(
                Mobula.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        ClassLoader own = getClass().getClassLoader();
        @SuppressWarnings("deprecation") // takes the space as it is
        URL unescaped = new URL("file:" + server);
        URL elsewhere = URI.create("http://example.invalid/x.jar").toURL();
        try (var parent = new URLClassLoader(new URL[] {unescaped, elsewhere}, own);
                var program = new URLClassLoader(
                        new URL[] {
                            classes.toUri().toURL(),
                            api.toUri().toURL(),
                            server.toUri().toURL()
                        },
                        parent)) {
            var expected = new ArrayList<>(ClassPathScan.ofThisJvm(own));
            expected.addAll(List.of(server, classes));
            assertEquals(expected, ClassPathScan.ofThisJvm(program));
        }
    }

    @Test
    void takesModulesApart() throws IOException {
        Path folder = Files.createDirectory(dir.resolve("mods"));
        Path exploded = Files.createDirectories(folder.resolve("exploded"));
        Files.writeString(exploded.resolve("module-info.class"), "");
        Path jar = Sources.jar(folderWith("a/A.class"), folder.resolve("a.jar"), Map.of());
        Files.createDirectory(folder.resolve("nothing"));
        assertEquals(
                List.of(jar, exploded),
                ClassPathScan.scan("", folder.toString(), JAVA_HOME, Path.of("").toAbsolutePath()));
    }
}
