package io.mobula.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverlapTest {
    private static final String SERVICE = "META-INF/services/log.Provider";

    @TempDir
    private Path folder;

    private List<Path> libraries;

    @BeforeEach
    void install() throws IOException {
        libraries = List.of(
                jar("lib/json.jar", "json/Mapper.class", "3.1", SERVICE, "a.One\n", "META-INF/LICENSE", "Apache"),
                jar("lib/proto.jar", "google/protobuf/any.proto", "4.0", "META-INF/maven/a/pom.xml", "4.0"),
                jar("lib/scala.jar", "scala/List.class", "rewritten", SERVICE, "b.Two\n", "reference.conf", "a=1"),
                jar("lib/shaded.jar", "META-INF/maven/gson/gson/pom.properties", "version=1"));
        jar("originals/scala.jar", "scala/List.class", "original");
    }

    @ParameterizedTest
    @CsvSource({
        "shop/Main.class, own, false",
        "json/Extra.class, own, false",
        "json/Mapper.class, 3.1, false",
        "json/Mapper.class, 3.2, true",
        "scala/List.class, original, false",
        "scala/List.class, older, true",
        "META-INF/LICENSE, MIT, false",
        "google/protobuf/any.proto, 3.0, false",
        "META-INF/maven/a/pom.xml, 3.0, false",
        "META-INF/maven/gson/gson/pom.properties, version=2, false",
        SERVICE + ", b.Two;;a.One, false",
        SERVICE + ", shop.Provider;a.One, true",
        "reference.conf, a=2, true"
    })
    void onlyAFileThatALibraryWouldHideCounts(String name, String lines, boolean overlaps) throws IOException {
        String content = lines.replace(';', '\n');
        assertEquals(overlaps, overlaps(jar("app.jar", name, content)));

        Path file = folder.resolve("classes").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
        assertEquals(overlaps, overlaps(folder.resolve("classes")));
    }

    @Test
    void jarsThatAManifestNamesCountToo() throws IOException {
        Path thin = jar("app.jar", "META-INF/MANIFEST.MF", "Class-Path: own/json.jar\n");
        assertFalse(overlaps(thin));
        jar("own/json.jar", "json/Mapper.class", "3.2");
        assertTrue(overlaps(thin));
    }

    private boolean overlaps(Path entry) {
        return Overlap.exists(new LaunchPath(libraries, List.of(entry)));
    }

    private Path jar(String name, String... namesAndContents) throws IOException {
        Path jar = folder.resolve(name);
        Files.createDirectories(jar.getParent());
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (int i = 0; i < namesAndContents.length; i += 2) {
                zip.putNextEntry(new ZipEntry(namesAndContents[i]));
                zip.write(namesAndContents[i + 1].getBytes(UTF_8));
            }
        }
        return jar;
    }
}
