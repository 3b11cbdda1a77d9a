package io.mobula.run.view;

import java.time.Duration;
import java.util.Locale;

/** Times, counts, lists and states as messages and tables show them. */
public final class Words {
    private Words() {}

    /** A time in one unit, rounded down, such as "3 min". */
    public static String time(Duration time) {
        if (time.toSeconds() < 2 && time.toMillis() != 1_000) return Math.max(0, time.toMillis()) + " ms";
        if (time.toMinutes() < 2) return time.toSeconds() + " s";
        if (time.toHours() < 2) return time.toMinutes() + " min";
        return time.toDays() < 2 ? time.toHours() + " h" : time.toDays() + " days";
    }

    /** A number with its noun, such as "1 file" or "1,200 files". */
    public static String count(long count, String noun) {
        return count(count, noun, noun + "s");
    }

    public static String count(long count, String one, String several) {
        return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? one : several);
    }

    public static String of(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT);
    }
}
