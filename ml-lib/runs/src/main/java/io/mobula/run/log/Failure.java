package io.mobula.run.log;

import io.mobula.api.spi.RetryAdvice;
import io.mobula.api.spi.RetryAfter;
import io.mobula.run.record.Field;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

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

    /** Marks the failure of an asset's check among the thrown types. */
    static final String CHECK = "asset_check_failed";

    /** Begins the entry among the thrown types that has the pause a server has asked for, in milliseconds. */
    static final String RETRY_AFTER = "retry_after:";

    /** Marks among the thrown types an exception that advises against a retry. */
    static final String LASTING = "retry_cannot_help";

    /** Marks among the thrown types a loss that the step's host has survived. */
    static final String CHILD = "child_process_died";

    /** Marks among the thrown types the loss of a process that had announced its end. */
    static final String DRAINED = "process_was_drained";
    /** Marks among the thrown types the end of a marked step, as a later one sees it. */
    static final String MARKED = "step_was_marked";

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
     * @param types the names of its class and superclasses, and then marks. A step host sends this class to a decider that
     *     may be of release {@code f9ca2fbd}, which looks for the marks here. The journal has the marks as fields
     */
    public record Thrown(List<String> types, String stack, Value exception) {
        static final Thrown NONE = new Thrown(List.of(), "", Value.NOTHING);

        public Thrown {
            stack = ShortText.of(stack, MOST_STACK_CHARS);
        }

        OptionalLong retryAfterMillis() {
            for (String type : types)
                if (type.startsWith(RETRY_AFTER))
                    return OptionalLong.of(Long.parseLong(type.substring(RETRY_AFTER.length())));
            return OptionalLong.empty();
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
        return new Failure(step, Reason.THREW, message, new Thrown(List.of(CHECK), "", Value.NOTHING));
    }

    /** A step that cannot begin, and would be refused again in the next attempt. */
    public static Failure ofRefusal(String step, String why) {
        return new Failure(step, Reason.THREW, why, new Thrown(List.of(LASTING), "", Value.NOTHING));
    }

    /** A step whose body has lost the child process that did its work. */
    public static Failure ofLostChild(String step, String why) {
        return new Failure(step, Reason.LOST, why, new Thrown(List.of(CHILD), "", Value.NOTHING));
    }

    /** A step that still ran at the end of a drain. */
    public static Failure ofDrain(String step) {
        return new Failure(
                step,
                Reason.LOST,
                "the process that had the step has ended after a drain",
                new Thrown(List.of(DRAINED), "", Value.NOTHING));
    }

    /** A step that needs the result of a marked one. */
    public static Failure ofMarkedInput(String step, String marked) {
        String why =
                "it needs the result of step %1$s, which was marked and has none. Mark the steps that read it too, or retry the run from %1$s"
                        .formatted(marked);
        return new Failure(step, Reason.THREW, why, new Thrown(List.of(MARKED), "", Value.NOTHING));
    }

    public boolean isOfMarkedInput() {
        return thrown.types().contains(MARKED);
    }

    public boolean isOfLostChild() {
        return thrown.types().contains(CHILD);
    }

    public boolean isOfDrain() {
        return thrown.types().contains(DRAINED);
    }

    public boolean isOfCheck() {
        return thrown.types().contains(CHECK);
    }

    /** The entries that the thrown types get if the exception advises against a retry, or asks for a pause. */
    static List<String> marksOf(Throwable thrown) {
        if (thrown instanceof RetryAdvice advice && !advice.retryMayHelp()) return List.of(LASTING);
        Duration pause = RetryAfter.of(thrown);
        return pause.isPositive() ? List.of(RETRY_AFTER + pause.toMillis()) : List.of();
    }

    /** Whether the exception has said that the next attempt would fail in the same way. */
    public boolean isLasting() {
        return thrown.types().contains(LASTING);
    }

    /** The least pause before the next attempt, which a server has asked for; zero if none has. */
    public Duration retryAfter() {
        return Duration.ofMillis(thrown.retryAfterMillis().orElse(0));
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
