package io.mobula.run.log;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells a new message from the repetition of an earlier one, such as the same line of progress for the next epoch. */
public final class Wording {
    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final Pattern NO_LETTER = Pattern.compile("\\P{L}+");

    private Wording() {}

    /** The letters of those words that have no digit. Numbers, times, ids and progress bars do not count. */
    public static String of(String message) {
        return SPACE.splitAsStream(message)
                .filter(word -> word.chars().noneMatch(Character::isDigit))
                .map(word -> NO_LETTER.matcher(word).replaceAll(""))
                .collect(Collectors.joining());
    }
}
