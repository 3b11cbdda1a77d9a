package io.mobula.run.record;

import io.mobula.api.spi.PrintableText;
import java.util.List;
import java.util.Optional;

/**
 * The mode of {@code mobula preview} (ADR 106). The code that asks for durable work runs as always, with all its checks. But
 * the first start that would run something {@linkplain #end ends} that code with an answer, and the journal refuses
 * every write.
 *
 * <p>The mode holds either for a whole program, or for one action on one thread. {@code mobula runs debug} runs
 * its step as such an action.
 */
public final class DryStart {
    /** Set by {@code mobula preview PROGRAM}. */
    private static final boolean IS_FOR_PROGRAM = Boolean.getBoolean("io.mobula.dryRun");

    private static final ScopedValue<Optional<String>> IF_CHANGED = ScopedValue.newInstance();
    private static final ScopedValue<List<String>> RETRIED_FROM = ScopedValue.newInstance();

    /** Code that may start durable work. */
    public interface Action<X extends Throwable> {
        void run() throws X;
    }

    /** It is no exception, so that the code between the start and the action does not handle it. */
    @SuppressWarnings("serial") // it never leaves its thread
    private static final class Answer extends Error {
        private final List<String> lines;

        Answer(List<String> lines) {
            super("The dry run has ended", null, false, false);
            this.lines = lines;
        }
    }

    private DryStart() {}

    public static boolean isOn() {
        return IS_FOR_PROGRAM || IF_CHANGED.isBound();
    }

    /**
     * Runs the action up to its first start, and returns the lines of the answer. Empty if it would start nothing.
     *
     * @param ifChanged the name of the choice that {@code --if-changed} has made
     */
    public static <X extends Throwable> List<String> of(Optional<String> ifChanged, Action<X> action) throws X {
        try {
            return ScopedValue.where(IF_CHANGED, ifChanged).<List<String>, X>call(() -> {
                action.run();
                return List.of();
            });
        } catch (Answer answer) {
            return answer.lines;
        }
    }

    /** Like {@link #of}, for the body of a step in a retry from these steps. */
    public static <X extends Throwable> List<String> ofRetry(
            List<String> from, Optional<String> ifChanged, Action<X> action) throws X {
        return ScopedValue.where(RETRIED_FROM, from).<List<String>, X>call(() -> of(ifChanged, action));
    }

    /** The steps that were given to {@link #ofRetry}. */
    public static List<String> retriedFrom() {
        return RETRIED_FROM.orElse(List.of());
    }

    /** The choice that was given to {@link #of}. */
    public static Optional<String> ifChanged() {
        return IF_CHANGED.orElse(Optional.empty());
    }

    /** Ends the program with this answer. Within an action it returns the error that the caller must throw. */
    @SuppressWarnings("SystemExitOutsideMain") // the code after a start needs its result, and must not clean up
    public static Error end(List<String> lines) {
        if (IF_CHANGED.isBound()) return new Answer(lines);
        lines.forEach(line -> System.out.println(PrintableText.of(line)));
        System.out.flush();
        System.exit(0);
        return new Answer(lines);
    }

    /** Throws {@link IllegalStateException} in a dry run. */
    public static void refuseChange() {
        if (isOn())
            throw new IllegalStateException(
                    "This call would change stored runs, triggers, assets or deployments, which `mobula preview` and `mobula runs debug` never do. Leave out the call to use them");
    }
}
