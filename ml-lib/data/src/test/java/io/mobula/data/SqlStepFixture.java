package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import io.mobula.workflow.file.expression.Data;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs the step {@code sql} of workflow files. It is tested here because this module has JDBC drivers. */
abstract class SqlStepFixture {
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final String NASTY = "x'); DROP TABLE t; -- :id ? \\ é😀 ${{ run.id }}";

    @TempDir
    Path folder;

    Mobula mobula;

    abstract String url();

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
        mobula.secrets().set("db", url());
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    /** @param settings the lines below {@code sql} */
    Run<Object> start(String settings) throws IOException {
        return start(Files.writeString(folder.resolve("w.yaml"), """
                name: job
                inputs: {text: text}
                steps:
                  s:
                    sql:
                      database: {url-in-secret: db}
                """ + settings.indent(6)));
    }

    Run<Object> start(Path file) {
        return Workflows.on(mobula)
                .scheduledFor(Instant.parse("2026-03-29T01:30:00.123Z"))
                .start(WorkflowFile.load(file), Map.of("text", NASTY));
    }

    Map<?, ?> result(String settings) throws IOException {
        return (Map<?, ?>) start(settings).result(LIMIT);
    }

    String rows(String settings) throws IOException {
        return Data.json(result(settings).get("rows"));
    }

    void assertFails(String settings, String part) {
        String message = String.valueOf(
                assertThrows(RuntimeException.class, () -> result(settings)).getMessage());
        assertTrue(message.contains(part), message);
    }
}
