package io.mobula.api.spi;

import io.mobula.api.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Removes the framework's frames from the stack traces of tasks, so that the user's own frames remain. */
public final class Stacks {
    private static final List<String> FRAMEWORK = List.of(
            "io.mobula.api.spi.",
            "io.mobula.attach.",
            "io.mobula.boot.",
            "io.mobula.call.",
            "io.mobula.cli.",
            "io.mobula.code.",
            "io.mobula.config.",
            "io.mobula.control.",
            "io.mobula.core.",
            "io.mobula.driver.",
            "io.mobula.durable.",
            "io.mobula.executor.",
            "io.mobula.folders.",
            "io.mobula.link.",
            "io.mobula.node.",
            "io.mobula.output.",
            "io.mobula.process.",
            "io.mobula.services.",
            "io.mobula.session.",
            "io.mobula.store.",
            "io.mobula.submit.",
            "io.mobula.tls.",
            "io.mobula.watch.",
            "io.mobula.wire.");
    private static final List<String> MACHINERY =
            List.of("java.lang.invoke.", "java.lang.reflect.", "jdk.internal.reflect.", "jdk.proxy");
    private static final List<String> JDK = List.of("java.", "jdk.");

    private Stacks() {}

    /** Removes the frames of the framework, of reflection and of method handles, and the JDK's frames below the framework: those of pools and threads. */
    public static StackTraceElement[] trim(StackTraceElement[] frames) {
        List<StackTraceElement> kept = new ArrayList<>(frames.length);
        boolean framework = false;
        boolean callsFramework = false;
        for (StackTraceElement frame : frames) {
            if (starts(frame, FRAMEWORK)) {
                framework = true;
                callsFramework = true;
            } else if (!starts(frame, JDK)) {
                callsFramework = false;
                if (!starts(frame, MACHINERY)) kept.add(frame);
            } else if (!callsFramework && !starts(frame, MACHINERY)) kept.add(frame);
        }
        if (framework) while (!kept.isEmpty() && starts(kept.getLast(), JDK)) kept.removeLast();
        return kept.toArray(StackTraceElement[]::new);
    }

    /** Trims the stack trace of an exception, of its causes, and of the exceptions that these suppressed. */
    @CanIgnoreReturnValue
    public static <X extends Throwable> X trim(X error) {
        trim(error, Collections.newSetFromMap(new IdentityHashMap<>()));
        return error;
    }

    private static void trim(Throwable error, Set<Throwable> done) {
        if (!done.add(error)) return;
        error.setStackTrace(trim(error.getStackTrace()));
        Throwable cause = error.getCause();
        if (cause != null) trim(cause, done);
        Arrays.stream(error.getSuppressed()).forEach(suppressed -> trim(suppressed, done));
    }

    private static boolean starts(StackTraceElement frame, List<String> prefixes) {
        return prefixes.stream().anyMatch(frame.getClassName()::startsWith);
    }
}
