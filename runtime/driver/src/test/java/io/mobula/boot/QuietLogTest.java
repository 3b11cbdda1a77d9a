package io.mobula.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.Appender;
import io.mobula.code.JobLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class QuietLogTest {
    @TempDir
    private Path program;

    @Test
    void aJobWithoutAConfigurationReadsNoXml() throws Exception {
        assertEquals("io.mobula.boot.QuietLog$OwnLog", appenderOfJob());
    }

    @Test
    void aJobKeepsItsOwnConfiguration() throws Exception {
        Files.writeString(program.resolve("logback.xml"), """
                <configuration>
                  <appender name="list" class="ch.qos.logback.core.read.ListAppender"/>
                  <root level="WARN"><appender-ref ref="list"/></root>
                </configuration>
                """);

        assertEquals("ch.qos.logback.core.read.ListAppender", appenderOfJob());
    }

    private String appenderOfJob() throws Exception {
        var code = new ArrayList<>(List.of(program));
        for (Class<?> type :
                List.of(QuietLog.class, JobLoader.class, Logger.class, LoggerContext.class, Appender.class))
            code.add(Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI()));
        try (JobLoader job = JobLoader.ofPaths("test", code)) {
            Object root = job.loadClass(LoggerFactory.class.getName())
                    .getMethod("getLogger", String.class)
                    .invoke(null, Logger.ROOT_LOGGER_NAME);
            var appenders = (Iterator<?>)
                    root.getClass().getMethod("iteratorForAppenders").invoke(root);
            return appenders.next().getClass().getName();
        }
    }
}
