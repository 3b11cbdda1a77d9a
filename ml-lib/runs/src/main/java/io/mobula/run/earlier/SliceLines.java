package io.mobula.run.earlier;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The slice of a run, which was stored as lines among the details of its cause, such as {@code up to sales}. */
final class SliceLines {
    private static final int DETAILS = 4;
    private static final int SLICE = 5;
    private static final String KEY = "slice";

    /** The beginnings of the lines with names, in their order, and the fields of those names. */
    private static final List<Map.Entry<String, Integer>> LISTS =
            List.of(Map.entry("from ", 2), Map.entry("up to ", 1), Map.entry("only ", 3));

    private static final int IS_MISSING_ONLY = 4;
    private static final String MISSING = "missing";

    private SliceLines() {}

    static Fields reveal(Fields cause) {
        Map<String, String> details = details(cause);
        String text = details.remove(KEY);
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

    static Fields hide(Fields cause) {
        if (!cause.has(SLICE)) return cause;
        Fields slice = cause.message(SLICE);
        var lines = new ArrayList<String>();
        for (Map.Entry<String, Integer> list : LISTS)
            slice.texts(list.getValue()).forEach(name -> lines.add(list.getKey() + name));
        if (slice.number(IS_MISSING_ONLY) != 0) lines.add(MISSING);
        Map<String, String> details = details(cause);
        details.put(KEY, String.join("\n", lines));
        return withDetails(cause, details);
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
