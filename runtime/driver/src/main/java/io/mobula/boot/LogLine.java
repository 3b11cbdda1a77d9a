package io.mobula.boot;

import ch.qos.logback.classic.pattern.TargetLengthBasedClassNameAbbreviator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.mobula.api.spi.PrintableText;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Formats a log event as one line, followed by its stack trace.
 *
 * <p>Logback's own layout loads a hundred classes to parse its pattern, which adds about 100 ms to every program's
 * start, although most programs log nothing. This class does no work before the first event.
 */
public final class LogLine extends LayoutBase<ILoggingEvent> {
    private static final int DAEMON_NAME_LENGTH = 24;

    /** The name of the node if this process logs JSON. Static, because logging starts before the settings are read. */
    private static volatile Optional<String> jsonNode = Optional.empty();

    private final QuietLog.Kind kind;

    LogLine(QuietLog.Kind kind) {
        this.kind = kind;
    }

    /** Makes this process log JSON from now on. */
    public static void useJson(String node) {
        jsonNode = Optional.of(node);
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        if (jsonNode.isPresent()) return JsonLogLine.of(event, jsonNode.get());
        String name = event.getLoggerName();
        return switch (kind) {
            case PROGRAM -> line("%tT", event, name.substring(name.lastIndexOf('.') + 1));
            case DAEMON ->
                line(
                        "%1$tF %1$tT.%1$tL",
                        event, new TargetLengthBasedClassNameAbbreviator(DAEMON_NAME_LENGTH).abbreviate(name));
        };
    }

    /** Lines after the first are indented, so that no name in a message can look like a line of the log. */
    private static String safe(String message) {
        return message.lines().map(LogLine::safeLine).collect(Collectors.joining(System.lineSeparator() + "  "));
    }

    /** Keeps tabs, which indent the frames of a stack trace; every other control character is escaped. */
    private static String safeLine(String line) {
        return line.indexOf('\t') < 0
                ? PrintableText.of(line)
                : Arrays.stream(line.split("\t", -1)).map(PrintableText::of).collect(Collectors.joining("\t"));
    }

    private static String line(String time, ILoggingEvent event, String name) {
        IThrowableProxy thrown = event.getThrowableProxy();
        return String.format(Locale.ROOT, time, event.getTimeStamp())
                + String.format(
                        Locale.ROOT, " %-5s %s: %s%n", event.getLevel(), name, safe(event.getFormattedMessage()))
                + (thrown == null ? "" : ThrowableProxyUtil.asString(thrown));
    }
}
