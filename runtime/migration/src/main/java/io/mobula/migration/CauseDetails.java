package io.mobula.migration;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The facts that earlier releases kept among the details of a run's cause. The slice was one detail with lines such as
 * {@code up to sales}, and the interval was two details.
 */
final class CauseDetails {
    private static final int DETAILS = 4;
    private static final int SLICE = 5;
    private static final String SLICE_KEY = "slice";

    /** The beginnings of the lines with names, in their order, and the fields of those names. */
    private static final List<Map.Entry<String, Integer>> LISTS =
            List.of(Map.entry("from ", 2), Map.entry("up to ", 1), Map.entry("only ", 3));

    private static final int IS_MISSING_ONLY = 4;
    private static final String MISSING = "missing";

    private static final int INTERVAL = 6;
    private static final String START_KEY = "interval-start";
    private static final String END_KEY = "interval-end";

    private CauseDetails() {}

    static Fields revealSlice(Fields cause) {
        Map<String, String> details = details(cause);
        String text = details.remove(SLICE_KEY);
        if (text == null) return cause;
        var slice = new Fields();
        for (String line : text.lines().toList()) {
            if (line.equals(MISSING)) slice.add(IS_MISSING_ONLY, 1);
            for (Map.Entry<String, Integer> list : LISTS)
                if (line.startsWith(list.getKey()))
                    slice.add(list.getValue(), line.substring(list.getKey().length()));
        }
        return withDetails(cause, details).add(SLICE, slice);
    }

    static Fields revealInterval(Fields cause) {
        Map<String, String> details = details(cause);
        String start = details.remove(START_KEY);
        String end = details.remove(END_KEY);
        if (!cause.has(INTERVAL) && start != null && end != null)
            cause.add(INTERVAL, new Fields().add(1, timeOf(start)).add(2, timeOf(end)));
        return withDetails(cause, details);
    }

    /** @param text for example {@code 2026-03-01T00:00+01:00[Europe/Berlin]} */
    private static Fields timeOf(String text) {
        ZonedDateTime time = ZonedDateTime.parse(text);
        return new Fields()
                .add(1, new Fields().add(1, time.toEpochSecond()).add(2, time.getNano()))
                .add(2, time.getZone().getId());
    }

    private static Map<String, String> details(Fields cause) {
        var details = new TreeMap<String, String>();
        cause.messages(DETAILS).forEach(entry -> details.put(entry.text(1), entry.text(2)));
        return details;
    }

    private static Fields withDetails(Fields cause, Map<String, String> details) {
        cause.remove(DETAILS);
        details.forEach(
                (key, text) -> cause.add(DETAILS, new Fields().add(1, key).add(2, text)));
        return cause;
    }
}
