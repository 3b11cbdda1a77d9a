package io.mobula.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class LogLineTest {
    private final LoggerContext logging = new LoggerContext();

    @Test
    void aProgramsLineHasTheTimeOfDayAndTheBareNameOfTheClass() {
        assertReadsAs("%d{HH:mm:ss} %-5level %logger{0}: %msg%n", QuietLog.Kind.PROGRAM);
    }

    @Test
    void aDaemonsLineHasTheDateAndTheShortenedPackage() {
        assertReadsAs("%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{24}: %msg%n", QuietLog.Kind.DAEMON);
    }

    /** Logback's own layout is the reference for the pattern. */
    private void assertReadsAs(String pattern, QuietLog.Kind kind) {
        var wanted = new PatternLayout();
        wanted.setContext(logging);
        wanted.setPattern(pattern);
        wanted.start();
        var line = new LogLine(kind);
        var torn = new IllegalStateException("torn", new RuntimeException("worn"));
        for (String logger : new String[] {"io.mobula.control.log.StorageFolder", "io.mobula.Short", "plain"}) {
            for (LoggingEvent event :
                    new LoggingEvent[] {event(logger, Optional.empty()), event(logger, Optional.of(torn))})
                assertEquals(wanted.doLayout(event), line.doLayout(event));
        }
    }

    @Test
    void aJsonLineHasItsExceptionInside() {
        String line = JsonLogLine.of(event("io.mobula.Short", Optional.of(new IllegalStateException("torn"))), "left");

        JsonNode json = JsonMapper.shared().readTree(line);
        assertEquals(1, line.lines().count());
        assertEquals(
                List.of("time", "level", "node", "logger", "thread", "message", "exception"),
                List.copyOf(json.propertyNames()));
        assertEquals("left", json.get("node").asString());
        assertTrue(json.get("exception").asString().startsWith("java.lang.IllegalStateException: torn\n"));
    }

    @Test
    void noNameCanLookLikeALineOfTheLogOrControlTheTerminal() {
        var event = new LoggingEvent(
                LogLineTest.class.getName(),
                logging.getLogger("io.mobula.Short"),
                Level.WARN,
                "{} waits",
                null,
                new Object[] {"a\n00:00:00 ERROR all is lost\u001b[2J"});
        event.setInstant(Instant.parse("2031-02-03T14:05:06.007Z"));
        String text = new LogLine(QuietLog.Kind.PROGRAM).doLayout(event);
        assertEquals(
                "a%n  00:00:00 ERROR all is lost\\u001b[2J waits%n".formatted(),
                text.substring(text.indexOf(": ") + 2));
    }

    @Test
    void aStackTraceInAMessageKeepsItsLinesAndTabs() {
        var event = new LoggingEvent(
                LogLineTest.class.getName(),
                logging.getLogger("io.mobula.Short"),
                Level.WARN,
                "{} still runs. It is at\n{}",
                null,
                new Object[] {"fit\u001b[2J", "\tat app.Fit.step(Fit.java:7)\n\tat app.Fit.main(Fit.java:3)"});
        event.setInstant(Instant.parse("2031-02-03T14:05:06.007Z"));
        String text = new LogLine(QuietLog.Kind.PROGRAM).doLayout(event);
        assertEquals(
                "fit\\u001b[2J still runs. It is at%n  \tat app.Fit.step(Fit.java:7)%n  \tat app.Fit.main(Fit.java:3)%n"
                        .formatted(),
                text.substring(text.indexOf(": ") + 2));
    }

    private LoggingEvent event(String logger, Optional<Throwable> thrown) {
        var event = new LoggingEvent(
                LogLineTest.class.getName(),
                logging.getLogger(logger),
                Level.WARN,
                "{} are left",
                thrown.orElse(null),
                new Object[] {3});
        event.setInstant(Instant.parse("2031-02-03T14:05:06.007Z"));
        return event;
    }
}
