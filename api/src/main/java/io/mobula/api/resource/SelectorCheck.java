package io.mobula.api.resource;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.PlacementException;
import java.util.regex.Pattern;

/** Refuses a malformed selector where it is written, so that no saved run or deployment has one. The runtime parses it. */
final class SelectorCheck {
    private static final int MAX_CHARS = 1_000;
    private static final String WORD = " *+[A-Za-z0-9._/-]{1,64}+(?![A-Za-z0-9._/-]) *+";
    private static final String TERM = "(?: *+!W|W(?:=W|! *+=W|in *+\\(W(?:,W)*+\\) *+)?+)".replace("W", WORD);
    private static final Pattern SELECTOR = Pattern.compile(TERM + "(?:," + TERM + "){0,31}+");

    private SelectorCheck() {}

    static void check(String selector) {
        if (selector.length() <= MAX_CHARS && SELECTOR.matcher(selector).matches()) return;
        throw new PlacementException(
                ErrorCode.SELECTOR_INVALID,
                "The selector \"" + selector + "\" cannot be read. Write up to 32 terms joined by ',', in at most "
                        + MAX_CHARS + " characters: zone=a, zone!=a, zone in (a,b), ssd, !ssd",
                null);
    }
}
