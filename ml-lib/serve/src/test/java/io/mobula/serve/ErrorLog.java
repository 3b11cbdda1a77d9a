package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.mobula.serve.replica.Failures;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Collects the exceptions that this JVM logs under error ids during a test. */
public final class ErrorLog implements BeforeEachCallback, AfterEachCallback {
    private static final Pattern ID = Pattern.compile("error id (\\w+)");
    private static final Map<String, String> BY_ID = new ConcurrentHashMap<>();

    private final Logger logger = (Logger) LoggerFactory.getLogger(Failures.class);
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            BY_ID.put(idIn(event.getFormattedMessage()), ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
    };

    @Override
    public void beforeEach(ExtensionContext test) {
        appender.start();
        logger.addAppender(appender);
    }

    @Override
    public void afterEach(ExtensionContext test) {
        logger.detachAppender(appender);
    }

    /** The exception with its stack trace, for an answer that has an error id. */
    public static String of(String answer) {
        return BY_ID.getOrDefault(idIn(answer), "nothing is logged");
    }

    /** Checks that the log has the text under the answer's error id, and that the client has not got it. */
    public static void assertOnlyLogged(String text, String answer) {
        assertFalse(answer.contains(text), answer);
        assertTrue(of(answer).contains(text), of(answer));
    }

    private static String idIn(String text) {
        Matcher id = ID.matcher(text);
        assertTrue(id.find(), text);
        return id.group(1);
    }
}
