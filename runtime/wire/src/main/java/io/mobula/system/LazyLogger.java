package io.mobula.system;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.spi.CallerBoundaryAware;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A logger that starts SLF4J only with its first message. That start searches every jar of the class path and takes a fifth
 * of a short program's time. So a program that connects, works and closes without a fault must log nothing, at any level.
 */
public final class LazyLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;

    private transient volatile @Nullable Logger started;

    private LazyLogger(String name) {
        this.name = name;
    }

    public static Logger of(Class<?> source) {
        return new LazyLogger(source.getName());
    }

    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // SLF4J offers no other way to wait for its start
    private Logger logger() {
        Logger known = started;
        if (known != null) return known;
        // SLF4J holds this lock while it starts. A message in that time would make it print a warning.
        synchronized (LoggerFactory.class) {
            known = LoggerFactory.getLogger(name);
        }
        started = known;
        return known;
    }

    @Override
    public boolean isTraceEnabled() {
        return logger().isTraceEnabled();
    }

    @Override
    public boolean isDebugEnabled() {
        return logger().isDebugEnabled();
    }

    @Override
    public boolean isInfoEnabled() {
        return logger().isInfoEnabled();
    }

    @Override
    public boolean isWarnEnabled() {
        return logger().isWarnEnabled();
    }

    @Override
    public boolean isErrorEnabled() {
        return logger().isErrorEnabled();
    }

    /** The class whose caller a layout names as the source of the message. */
    @Override
    protected String getFullyQualifiedCallerName() {
        return AbstractLogger.class.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        LoggingEventBuilder event = logger().atLevel(level).setCause(cause);
        if (event instanceof CallerBoundaryAware aware) aware.setCallerBoundary(getFullyQualifiedCallerName());
        if (arguments == null) event.log(pattern);
        else event.log(pattern, arguments);
    }
}
