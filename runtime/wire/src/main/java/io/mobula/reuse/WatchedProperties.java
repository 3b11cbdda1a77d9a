package io.mobula.reuse;

import java.io.Serial;
import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * System properties that notice when a program makes the JDK read one of them for good, in a static initialiser. A later
 * program would set that property in vain, so {@link JvmState} counts the read as a lasting change.
 *
 * <p>Cost: each read of a property of the JDK walks the top of the stack. The check after a program costs nothing more.
 */
public final class WatchedProperties extends Properties {
    @Serial
    private static final long serialVersionUID = 1;

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** Nearly every program causes these reads: by linking its code, through Logback's configuration, or in Mobula's libraries. */
    private static final Pattern USUAL = Pattern.compile(
            "(java\\.lang\\.invoke|jdk\\.(internal|invoke|proxy|reflect))\\..*"
                    + "|jdk\\.(pollerMode|(read|write)Pollers|system\\.module\\.finder\\.disableFastPath)"
                    + "|java\\.home|(javax|jdk)\\.xml\\.(useCatalog|resetSymbolTable|overrideDefaultParser|cdataChunkSize)");

    private WatchedProperties() {}

    /** Replaces the system properties by a watched copy. No other thread may set one meanwhile. */
    public static void install() {
        var watched = new WatchedProperties();
        watched.putAll(System.getProperties());
        var _ = watched.getProperty("java.version"); // the first walk reads properties itself
        System.setProperties(watched);
    }

    @Override
    public @Nullable String getProperty(String name) {
        if (LastingCalls.isJdkProperty(name) && !USUAL.matcher(name).matches())
            STACK.walk(WatchedProperties::initialisingProgram)
                    .ifPresent(user -> JvmState.changedForGood("the JDK has read " + name + " once, for " + user));
        return super.getProperty(name);
    }

    /** The class that has called the JDK, if it is a program's and the call has led into a static initialiser. */
    private static Optional<String> initialisingProgram(Stream<StackFrame> stack) {
        boolean initialises = false;
        for (Iterator<StackFrame> frames = stack.skip(1).iterator(); frames.hasNext(); ) {
            StackFrame frame = frames.next();
            ClassLoader loader = frame.getDeclaringClass().getClassLoader();
            if (loader == null || loader.equals(ClassLoader.getPlatformClassLoader()))
                initialises |= frame.getMethodName().equals("<clinit>");
            else if (initialises && !loader.equals(ClassLoader.getSystemClassLoader()))
                return Optional.of(frame.getClassName());
            else break;
        }
        return Optional.empty();
    }

    /** The receiver may lack this class. */
    @Serial
    private Object writeReplace() {
        var plain = new Properties();
        plain.putAll(this);
        return plain;
    }
}
