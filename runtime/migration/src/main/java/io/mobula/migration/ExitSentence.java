package io.mobula.migration;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The exit code of a command, which earlier releases had only in the first sentence of its exception. */
final class ExitSentence {
    private static final int STACK = 2;
    private static final int EXIT = 10;

    private static final Pattern SENTENCE =
            Pattern.compile("java\\.io\\.IOException: (.+?) ended with exit code (\\d{1,9})\\.");

    private ExitSentence() {}

    static Fields reveal(Fields thrown) {
        Matcher sentence = SENTENCE.matcher(thrown.text(STACK));
        if (thrown.has(EXIT) || !sentence.lookingAt()) return thrown;
        return thrown.add(EXIT, new Fields().add(1, sentence.group(1)).add(2, Long.parseLong(sentence.group(2))));
    }
}
