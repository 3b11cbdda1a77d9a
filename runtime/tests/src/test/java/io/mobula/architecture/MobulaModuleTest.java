package io.mobula.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.MobulaModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MobulaModuleTest {
    @Test
    void eachMarkerIsAClassOfItsModule() throws IOException {
        List<Path> folders;
        try (Stream<Path> poms = Files.find(Path.of("../.."), 3, (path, _) -> path.endsWith("pom.xml"))) {
            folders = poms.map(Path::getParent).toList();
        }
        for (MobulaModule module : MobulaModule.ALL) {
            Path folder = folders.stream()
                    .filter(one -> Files.exists(one.resolve("src/main/java/" + module.marker() + ".java")))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("No module has " + module.marker()));
            String artifact = Files.readString(folder.resolve("pom.xml"))
                    .replaceFirst("(?s).*?</parent>.*?<artifactId>(.*?)</artifactId>.*", "$1");
            assertEquals(artifact, module.jar());
        }
    }
}
