package io.mobula.boot;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import java.time.Instant;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Formats a log event as a JSON object on one line. */
final class JsonLogLine {
    private JsonLogLine() {}

    static String of(ILoggingEvent event, String node) {
        ObjectNode line = JsonMapper.shared()
                .createObjectNode()
                .put("time", Instant.ofEpochMilli(event.getTimeStamp()).toString())
                .put("level", event.getLevel().toString())
                .put("node", node)
                .put("logger", event.getLoggerName())
                .put("thread", event.getThreadName())
                .put("message", event.getFormattedMessage());
        if (event.getThrowableProxy() != null)
            line.put("exception", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        return line + System.lineSeparator();
    }
}
