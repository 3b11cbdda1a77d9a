package io.mobula.run.log;

import java.util.List;

/** Cuts a text that is too long to store or to show. */
public final class ShortText {
    private ShortText() {}

    /** Cuts a long text between two characters, and marks the cut. The mark counts towards the limit. */
    public static String of(String text, int maxChars) {
        if (text.length() <= maxChars) return text;
        int end = Math.max(0, maxChars - 1);
        if (end > 0 && Character.isHighSurrogate(text.charAt(end - 1))) end--;
        return text.substring(0, end) + "…";
    }

    /** Joins the first items, and counts the others. */
    public static String firstOf(List<String> items, int maxShown) {
        int shown = Math.min(items.size(), maxShown);
        return String.join(", ", items.subList(0, shown))
                + (shown < items.size() ? " and " + (items.size() - shown) + " more" : "");
    }
}
