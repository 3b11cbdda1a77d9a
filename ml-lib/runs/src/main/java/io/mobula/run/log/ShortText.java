package io.mobula.run.log;

/** The one way to cut a text that is too long to store or to show. */
public final class ShortText {
    private ShortText() {}

    /** Cuts a long text between two characters, and marks the cut. */
    public static String of(String text, int maxChars) {
        if (text.length() <= maxChars) return text;
        int end = maxChars - 1;
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "…";
    }
}
