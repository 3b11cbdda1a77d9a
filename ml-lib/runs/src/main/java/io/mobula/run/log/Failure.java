package io.mobula.run.log;

import io.mobula.api.spi.AddedField;
import io.mobula.api.spi.RetryAdvice;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.run.record.Field;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a step has no result.
 *
 * @param step the path of the step; empty if the run failed outside its steps
 */
public record Failure(
        @Field(1) String step,
        @Field(2) Reason reason,
        @Field(3) String message,
        @Field(value = 4, as = StoredThrown.class) Thrown thrown) {
    private static final int MOST_MESSAGE_CHARS = 2_000;
    private static final int MOST_STACK_CHARS = 8_000;

    /** A fact about a failure that no class of an exception gives. */
    enum Mark {
        /** The check of an asset has failed. */
        CHECK,
        /** The exception advises against a retry. */
        LASTING,
        /** The step's host has survived the loss. */
        LOST_CHILD,
        /** The step needs the result of a marked one. */
        MARKED_INPUT,
        /** The lost process had announced its end. */
        DRAIN
    }

    public enum Reason {
        THREW,
        TIMED_OUT,
        /** The process that ran the step has ended. */
        LOST,
        /** An at-most-once step was lost: it may or may not have had its effect. */
        UNKNOWN,
        CANCELLED,
        /** The code of the run does not fit its recorded steps. */
        CODE_CHANGED
    }

    /**
     * An exception in a form that can be shown without its class.
     *
     * @param types the names of its class and superclasses
     * @param marks the names of {@link Mark}s; null if there are none
     * @param retryAfterMillis see {@link Failure#retryAfter}
     * @param program present if the exception reports the exit code of a command
     */
    public record Thrown(
            List<String> types,
            String stack,
            Value exception,
            @AddedField @Nullable Set<String> marks,
            @AddedField long retryAfterMillis,
            @AddedField Optional<String> program,
            @AddedField int exitCode) {
        public static final Thrown NONE = new Thrown(List.of(), "", Value.NOTHING);

        public Thrown {
            stack = ShortText.of(stack, MOST_STACK_CHARS);
        }

        public Thrown(List<String> types, String stack, Value exception) {
            this(types, stack, exception, null, 0, Optional.empty(), 0);
        }

        Thrown with(Mark mark) {
            var all = new HashSet<>(Set.of(mark.name()));
            if (marks != null) all.addAll(marks);
            return new Thrown(types, stack, exception, all, retryAfterMillis, program, exitCode);
        }

        Thrown withRetryAfter(long millis) {
            return new Thrown(types, stack, exception, marks, millis, program, exitCode);
        }

        public Thrown with(CommandExit exit) {
            return new Thrown(
                    types, stack, exception, marks, retryAfterMillis, Optional.of(exit.program()), exit.code());
        }

        /** Adds the exception's advice against a retry, or the pause that it asks for. */
        Thrown withAdviceOf(Throwable thrown) {
            if (thrown instanceof RetryAdvice advice && !advice.retryMayHelp()) return with(Mark.LASTING);
            return withRetryAfter(Math.max(0, RetryAfter.of(thrown).toMillis()));
        }

        boolean has(Mark mark) {
            return marks != null && marks.contains(mark.name());
        }

        public Optional<CommandExit> exit() {
            return program.map(name -> new CommandExit(name, exitCode));
        }

        /** Whether both have the same classes and marks. */
        public boolean isLike(Thrown other) {
            return types.equals(other.types) && Objects.equals(marks, other.marks);
        }
    }

    public Failure {
        message = ShortText.of(message, MOST_MESSAGE_CHARS);
    }

    public Failure(String step, Reason reason, String message) {
        this(step, reason, message, Thrown.NONE);
    }

    public static Failure cancelled(String step) {
        return new Failure(step, Reason.CANCELLED, "it was cancelled");
    }

    /** A step that a blocking check of an asset has stopped. */
    public static Failure ofCheck(String step, String message) {
        return new Failure(step, Reason.THREW, message, Thrown.NONE.with(Mark.CHECK));
    }

    /** A step that cannot begin, and would be refused again in the next attempt. */
    public static Failure ofRefusal(String step, String why) {
        return new Failure(step, Reason.THREW, why, Thrown.NONE.with(Mark.LASTING));
    }

    /** A step whose body has lost the child process that did its work. */
    public static Failure ofLostChild(String step, String why) {
        return new Failure(step, Reason.LOST, why, Thrown.NONE.with(Mark.LOST_CHILD));
    }

    /** A step that still ran at the end of a drain. */
    public static Failure ofDrain(String step) {
        return new Failure(
                step,
                Reason.LOST,
                "the process that had the step has ended after a drain",
                Thrown.NONE.with(Mark.DRAIN));
    }

    /** A step that needs the result of a marked one. */
    public static Failure ofMarkedInput(String step, String marked) {
        String why =
                "it needs the result of step %1$s, which was marked and has none. Mark the steps that read it too, or retry the run from %1$s"
                        .formatted(marked);
        return new Failure(step, Reason.THREW, why, Thrown.NONE.with(Mark.MARKED_INPUT));
    }

    public boolean isOfMarkedInput() {
        return thrown.has(Mark.MARKED_INPUT);
    }

    public boolean isOfLostChild() {
        return thrown.has(Mark.LOST_CHILD);
    }

    public boolean isOfDrain() {
        return thrown.has(Mark.DRAIN);
    }

    public boolean isOfCheck() {
        return thrown.has(Mark.CHECK);
    }

    /** Whether the exception has said that the next attempt would fail in the same way. */
    public boolean isLasting() {
        return thrown.has(Mark.LASTING);
    }

    /** The least pause before the next attempt, which a server has asked for; zero if none has. */
    public Duration retryAfter() {
        return Duration.ofMillis(thrown.retryAfterMillis());
    }

    /** A step that did not end within its time limit. */
    public static Failure timedOut(String step, Duration limit) {
        String text = limit.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
        return new Failure(step, Reason.TIMED_OUT, "it did not end within its limit of " + text);
    }

    /** The step and the message, for example {@code step load: java.io.IOException: no such file}. */
    public String describe() {
        return step.isEmpty() ? message : "step " + step + ": " + message;
    }
}
