package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The first four releases all had the version {@code 0.1.0-SNAPSHOT}. An installation leads that version to its own, so
 * the builds that name it keep working.
 */
final class EarlierCoordinates {
    static final String VERSION = "0.1.0-SNAPSHOT";

    /** The artifacts of the first release, and their present names. */
    private static final Map<String, String> RENAMED = Map.of(
            "api", "mobula-api",
            "cluster-config", "mobula-cluster-config",
            "ml-lib", "mobula-ml",
            "runtime", "mobula-runtime");

    private EarlierCoordinates() {}

    /** Writes a POM for each earlier artifact into a local Maven repository. */
    static void install(Checkout checkout, Path repository) throws IOException {
        String version = Version.of(checkout).name();
        // Maven does not follow the relocation of a BOM.
        write(repository, "mobula-bom", """
                <dependencyManagement><dependencies><dependency>
                  %s<type>pom</type><scope>import</scope>
                </dependency></dependencies></dependencyManagement>""".formatted(coordinates("mobula-bom", version)));
        Path bom = checkout.resolve("build/bom/pom.xml");
        for (String artifact : Xml.texts(bom, "//dependency[groupId='io.mobula']/artifactId"))
            write(repository, artifact, relocation(artifact, version));
        for (var renamed : RENAMED.entrySet())
            write(repository, renamed.getKey(), relocation(renamed.getValue(), version));
    }

    private static String relocation(String artifact, String version) {
        return "<distributionManagement><relocation>%s</relocation></distributionManagement>"
                .formatted(coordinates(artifact, version));
    }

    private static String coordinates(String artifact, String version) {
        return "<groupId>io.mobula</groupId><artifactId>%s</artifactId><version>%s</version>"
                .formatted(artifact, version);
    }

    private static void write(Path repository, String artifact, String body) throws IOException {
        Path folder = Files.createDirectories(repository.resolve("io/mobula", artifact, VERSION));
        Files.writeString(
                folder.resolve(artifact + "-" + VERSION + ".pom"), """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  %s<packaging>pom</packaging>
                  %s
                </project>
                """.formatted(coordinates(artifact, VERSION), body));
    }
}
