package io.mobula.workflow.internal;

/** Detects an {@code Out} that has become part of a text, because its {@code get()} was forgotten. That mistake compiles. */
public final class OutText {
    /** The text of every {@code Out}. */
    public static final String TEXT = "<Out without get()>";

    private OutText() {}

    /** @param place begins the message, such as {@code A word of the command} */
    public static void refuseIn(String place, String text) {
        if (text.contains(TEXT))
            throw new IllegalArgumentException(place
                    + " contains an Out in place of its value. Make the text inside a body, and call get() there, as in"
                    + " () -> Command.of(\"echo\", \"day=\" + day.get()).call()");
    }
}
