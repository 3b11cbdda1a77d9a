package io.mobula.workflow;

import org.jspecify.annotations.Nullable;

/** Detects a forgotten {@code get()} or {@code call()}. Both mistakes compile, and the step would succeed. */
final class ForgottenCalls {
    /** The text of every {@link Out}. */
    static final String OUT_TEXT = "<Out without get()>";

    private ForgottenCalls() {}

    /** Refuses a text that was made from an {@link Out} in place of its value. */
    static void checkText(String place, String text) {
        if (text.contains(OUT_TEXT))
            throw new IllegalArgumentException(place
                    + " contains an Out in place of its value. Make the text inside a body, and call get() there, as in"
                    + " () -> Command.of(\"echo\", \"day=\" + day.get()).call()");
    }

    static void checkResult(@Nullable Object result) {
        if (result instanceof String text) checkText("The result of the body", text);
        if (result instanceof Command
                || result instanceof HttpCall
                || result instanceof Command.WithSecrets
                || result instanceof ModelCommand
                || result instanceof HttpCall.WithSecrets
                || result instanceof HttpCall.Upload
                || result instanceof ActorStep)
            throw new IllegalArgumentException(
                    "The body returned its " + result.getClass().getSimpleName() + " and did not run it. Add .call()");
    }
}
