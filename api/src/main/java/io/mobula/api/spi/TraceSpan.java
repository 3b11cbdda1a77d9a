package io.mobula.api.spi;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A span of a trace that has ended.
 *
 * @param parent the id of the parent span; 0 for the root of a trace
 * @param attributes each value is a {@code String}, {@code Boolean}, {@code Integer}, {@code Long} or {@code Double}
 */
public record TraceSpan(
        String name,
        Kind kind,
        TraceContext context,
        long parent,
        long startEpochNanos,
        long endEpochNanos,
        Map<String, Object> attributes,
        Optional<Problem> problem) {
    public enum Kind {
        INTERNAL,
        /** Answers a request from outside. */
        SERVER,
        /** Hands work to another thread or process. */
        PRODUCER,
        /** Does the work of a producer. */
        CONSUMER
    }

    /**
     * The reason why the work has failed. The constructor masks secrets and shortens long texts.
     *
     * @param type the name of the exception's class, or a word such as {@code cancelled}
     * @param stack may be empty
     */
    public record Problem(String type, String message, String stack) {
        private static final int MOST_MESSAGE_CHARS = 1_000;
        private static final int MOST_STACK_CHARS = 4_000;

        public Problem {
            message = shown(message, MOST_MESSAGE_CHARS);
            stack = shown(stack, MOST_STACK_CHARS);
        }

        public static Problem of(Throwable thrown) {
            String type = thrown.getClass().getName();
            try {
                var stack = new StringWriter();
                thrown.printStackTrace(new PrintWriter(stack));
                String message = thrown.getMessage();
                return new Problem(type, message == null ? "" : message, stack.toString());
            } catch (RuntimeException | StackOverflowError unprintable) {
                return new Problem(type, "", "");
            }
        }

        /** Masks first, because half a secret would not be recognised. */
        private static String shown(String text, int mostChars) {
            String masked = SecretMask.ofProcess().apply(text);
            if (masked.length() <= mostChars) return masked;
            boolean splitsCharacter = Character.isHighSurrogate(masked.charAt(mostChars - 2));
            return masked.substring(0, mostChars - (splitsCharacter ? 2 : 1)) + "…";
        }
    }

    /** The time on this machine's clock, in nanoseconds since 1970. */
    public static long now() {
        Instant now = Instant.now();
        return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
    }
}
