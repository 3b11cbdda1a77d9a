package io.mobula.train;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the frames of the user's training loop in a stack trace. It leaves out the frames of Mobula and of the JDK
 * around them.
 */
final class LoopStack {
    private static final int SHOWN_FRAMES = 5;
    private static final String PLATFORM = "java.base";

    /** Packages of Mobula that run while a loop waits or reports, and the class that sends reports. */
    private static final List<String> CALLED = List.of(
            "io.mobula.api.",
            "io.mobula.attach.",
            "io.mobula.call.",
            "io.mobula.core.",
            "io.mobula.driver.",
            "io.mobula.link.",
            "io.mobula.process.",
            "io.mobula.session.",
            "io.mobula.store.",
            "io.mobula.wire.",
            "io.mobula.train.checkpoint.",
            "io.mobula.train.collective.",
            RankWorker.class.getName());

    private LoopStack() {}

    /** The innermost frames of the loop, beginning with the innermost. If the loop has not begun, frames of Mobula. */
    static List<String> frames(StackTraceElement[] stack) {
        boolean begun = own(stack).findAny().isPresent();
        return (begun ? own(stack) : above(stack).dropWhile(LoopStack::isPlatform))
                .limit(SHOWN_FRAMES)
                .map(LoopStack::text)
                .toList();
    }

    /** Whether the loop runs in a Python process, about which this thread's frames and collective calls say nothing. */
    static boolean isInPython(StackTraceElement[] stack) {
        return own(stack).limit(1).anyMatch(frame -> frame.getClassName().startsWith("io.mobula.python.protocol."));
    }

    /** The innermost frame of the loop, {@code app.Loop.run(Loop.java:7)}. Empty if the stack has none. */
    static Optional<String> line(StackTraceElement[] stack) {
        return own(stack).findFirst().map(LoopStack::text);
    }

    private static Stream<StackTraceElement> own(StackTraceElement[] stack) {
        return above(stack).dropWhile(LoopStack::isCalled);
    }

    private static Stream<StackTraceElement> above(StackTraceElement[] stack) {
        return Arrays.stream(stack).takeWhile(frame -> !frame.getClassName().equals(WorkerActor.class.getName()));
    }

    private static boolean isPlatform(StackTraceElement frame) {
        return PLATFORM.equals(frame.getModuleName());
    }

    private static boolean isCalled(StackTraceElement frame) {
        return isPlatform(frame)
                || CALLED.stream().anyMatch(prefix -> frame.getClassName().startsWith(prefix));
    }

    private static String text(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                + frame.getLineNumber() + ")";
    }
}
