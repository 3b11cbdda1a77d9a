package io.mobula.controlapi.definitions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deploy | mobula-client.yaml | {"deployments": {"digits": {}}} | deploy-digits
            start  | mobula-client.yaml | {"name": "line.v2"}             | start-line.v2
            start  | mobula-client.yaml | name: line                      | start-mobula-client.yaml
            start  | daily.yaml         | {"name": "line"}                | start-daily.yaml
            """)
    void aJobHasANameThatItsUserKnows(String action, String file, String text, String name, @TempDir Path folder)
            throws IOException {
        Path upload = folder.resolve("upload.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(upload))) {
            zip.putNextEntry(new ZipEntry(file));
            zip.write(text.getBytes(UTF_8));
        }
        var command = new DefinitionCommand(action, file, List.of(), Optional.empty());

        assertEquals(name, command.toJob(upload, false).name());
    }
}
