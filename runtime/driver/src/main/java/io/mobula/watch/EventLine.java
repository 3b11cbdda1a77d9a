package io.mobula.watch;

import io.mobula.report.EventFields;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes and reads an event as one line of a file, with tabs between its fields. Uses no library, because the first
 * event is written while a node starts.
 *
 * <p>Further fields follow the first seven as {@code name=value}, and a reader skips those that it does not know. The
 * name tells such a field from the rest of a second line, which follows a cut line if the disk was full.
 */
final class EventLine {
    private static final int PARTS = 7;

    private EventLine() {}

    static String write(NodeEvent event) {
        var line = new StringBuilder(String.join(
                "\t",
                Long.toString(event.sequence()),
                Long.toString(event.epochMillis()),
                event.severity().name(),
                escaped(event.source()),
                escaped(event.subject()),
                escaped(event.key()),
                escaped(event.text())));
        for (var field : new TreeMap<>(event.facts().fields()).entrySet())
            line.append('\t').append(field.getKey()).append('=').append(escaped(field.getValue()));
        return line.toString();
    }

    /** Empty if the line is no complete event. */
    static Optional<NodeEvent> read(String line) {
        String[] parts = line.split("\t", -1);
        if (parts.length < PARTS || !isNumber(parts[0]) || !isNumber(parts[1])) return Optional.empty();
        var fields = new TreeMap<String, String>();
        for (int i = PARTS; i < parts.length; i++) {
            if (!parts[i].matches("(?s)[a-z-]+=.*")) return Optional.empty();
            String[] field = parts[i].split("=", 2);
            if (EventFields.NAMES.contains(field[0])) fields.put(field[0], plain(field[1]));
        }
        return Arrays.stream(Severity.values())
                .filter(severity -> severity.name().equals(parts[2]))
                .findFirst()
                .map(severity -> new NodeEvent(
                        Long.parseLong(parts[0]),
                        Long.parseLong(parts[1]),
                        severity,
                        plain(parts[3]),
                        plain(parts[4]),
                        plain(parts[6]),
                        plain(parts[5]),
                        new EventFields(fields)));
    }

    private static boolean isNumber(String text) {
        return text.matches("\\d{1,18}");
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace("\t", "\\t")
                .replace("\n", "\\n")
                .replace("\r", "\\r");
    }

    private static String plain(String text) {
        if (text.indexOf('\\') < 0) return text;
        var plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char one = text.charAt(i);
            if (one != '\\' || i + 1 == text.length()) {
                plain.append(one);
                continue;
            }
            plain.append(
                    switch (text.charAt(++i)) {
                        case 't' -> '\t';
                        case 'n' -> '\n';
                        case 'r' -> '\r';
                        default -> text.charAt(i);
                    });
        }
        return plain.toString();
    }
}
