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

    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>io.mobula</groupId><artifactId>%s</artifactId><version>%s</version>
              <packaging>pom</packaging>
              %s
            </project>
            """;
    private static final String RELOCATION = """
            <distributionManagement><relocation>
              <groupId>io.mobula</groupId><artifactId>%s</artifactId><version>%s</version>
            </relocation></distributionManagement>""";

    /** Maven does not follow the relocation of a BOM. */
    private static final String IMPORT = """
            <dependencyManagement><dependencies><dependency>
              <groupId>io.mobula</groupId><artifactId>mobula-bom</artifactId><version>%s</version>
              <type>pom</type><scope>import</scope>
            </dependency></dependencies></dependencyManagement>""";

    private EarlierCoordinates() {}

    /** Writes a POM for each earlier artifact into a local Maven repository. */
    static void install(Checkout checkout, Path repository) throws IOException {
        String version = Version.of(checkout).name();
        write(repository, "mobula-bom", IMPORT.formatted(version));
        Path bom = checkout.resolve("build/bom/pom.xml");
        for (String artifact : Xml.texts(bom, "//dependency[groupId='io.mobula']/artifactId"))
            write(repository, artifact, RELOCATION.formatted(artifact, version));
        for (var renamed : RENAMED.entrySet())
            write(repository, renamed.getKey(), RELOCATION.formatted(renamed.getValue(), version));
    }

    private static void write(Path repository, String artifact, String body) throws IOException {
        Path folder = Files.createDirectories(repository.resolve("io/mobula", artifact, VERSION));
        Files.writeString(folder.resolve(artifact + "-" + VERSION + ".pom"), POM.formatted(artifact, VERSION, body));
    }
}
