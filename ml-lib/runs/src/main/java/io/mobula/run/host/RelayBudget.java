package io.mobula.run.host;

import io.mobula.run.log.Wording;
import java.util.HashSet;
import java.util.Set;

/**
 * Chooses the relayed lines that a step's log takes. That log is short, and the progress of talkative trials must not
 * displace the step's own progress, nor a warning. Printed lines have no level, so a line counts as important if its
 * {@link Wording} is new. Confined to one thread.
 */
final class RelayBudget {
    static final int MAX_CHARS = 12 << 10;

    /** Grows only while {@link #newLines} has room. */
    private final Set<String> wordings = new HashSet<>();

    private final Room newLines = new Room("lines");
    private final Room repeatedLines = new Room("repeated lines");

    /** The lines that fit. New lines have as much room as all repeated ones together. */
    String admit(String lines) {
        var admitted = new StringBuilder();
        lines.lines().forEach(line -> {
            String wording = Wording.of(line);
            Room room = wordings.contains(wording) ? repeatedLines : newLines;
            if (room.chars > MAX_CHARS) return;
            wordings.add(wording);
            admitted.append(room.take(line)).append('\n');
        });
        return admitted.toString();
    }

    private static final class Room {
        final String kind;
        int chars;

        Room(String kind) {
            this.kind = kind;
        }

        /** Returns the line, or a notice if it is the first that does not fit. */
        String take(String line) {
            chars += line.length() + 1;
            return chars <= MAX_CHARS
                    ? line
                    : "[Further " + kind + " of trials and ranks are only in the logs of their job]";
        }
    }
}
