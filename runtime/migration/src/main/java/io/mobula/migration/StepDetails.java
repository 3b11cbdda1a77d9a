package io.mobula.migration;

import io.mobula.api.spi.UnreadableRecord;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The facts that earlier releases kept in a step's detail: arguments, marks, tickets, versions of assets and ends. */
final class StepDetails {
    private static final int KIND = 1;
    private static final int DETAIL = 3;
    private static final int ARGUMENTS = 5;
    private static final int TICKET = 6;
    private static final int ASSET_VERSIONS = 7;
    private static final int MARK = 8;
    private static final int END_MILLIS = 9;

    private static final int TASK = 0;
    private static final int UNDO = 1;
    private static final int VALUE = 4;
    private static final int POOL = 6;
    private static final int SKIPPED = 7;

    /** The arguments of a step with a body followed this character. */
    private static final char BEFORE_ARGUMENTS = '\0';

    /** The beginnings of a marked step's detail, by the numbers of today's constants. */
    private static final List<String> MARKS = List.of("marked as done: ", "marked as skipped: ");

    private static final List<String> PRIORITIES = List.of("low", "normal", "high");

    /** For example {@code db}, or {@code db [high priority, key acme]}. */
    private static final Pattern TICKET_TEXT = Pattern.compile(
            "([^\\[]*?)(?: \\[(?:(low|high) priority(?:, )?)?(?:(limit of )?key (.*))?])?", Pattern.DOTALL);

    /** Each asset had a line, with a tab before its version. */
    private static final Pattern BEFORE_ASSET = Pattern.compile("\n(?=[^\n]*\t)");

    private StepDetails() {}

    /** Turns a step as it was written into today's. */
    static Fields reveal(String path, Fields step) {
        return switch ((int) step.number(KIND)) {
            case TASK -> revealMark(revealArguments(step));
            case UNDO -> revealArguments(step);
            case VALUE -> path.endsWith("!read") || path.endsWith("!made") ? revealVersions(step) : step;
            case POOL -> step.add(TICKET, ticket(step.text(DETAIL)));
            case SKIPPED -> revealMark(step);
            default -> step;
        };
    }

    /** The detail of a sleep or a time limit was the number of its end. */
    static Fields revealEnd(Fields step) {
        String detail = step.text(DETAIL);
        if (!step.has(END_MILLIS) && !detail.isEmpty()) step.add(END_MILLIS, Long.parseLong(detail));
        return step.remove(DETAIL);
    }

    /** The arguments were digests in base 36 between commas: that of the recipe, that of the order, and one for each value. */
    private static Fields revealArguments(Fields step) {
        String detail = step.text(DETAIL);
        int end = detail.indexOf(BEFORE_ARGUMENTS);
        if (end < 0) return step;
        var arguments = new Fields();
        String[] digests = detail.substring(end + 1).split(",", 0);
        for (int i = 0; i < digests.length; i++)
            arguments.add(Math.min(i + 1, 3), Long.parseUnsignedLong(digests[i], Character.MAX_RADIX));
        return step.remove(DETAIL).add(DETAIL, detail.substring(0, end)).add(ARGUMENTS, arguments);
    }

    private static Fields revealMark(Fields step) {
        String detail = step.text(DETAIL);
        for (int mark = 0; mark < MARKS.size(); mark++) if (detail.startsWith(MARKS.get(mark))) step.add(MARK, mark);
        return step;
    }

    private static Fields revealVersions(Fields step) {
        String detail = step.text(DETAIL);
        if (detail.isEmpty()) return step;
        for (String line : BEFORE_ASSET.split(detail, -1)) {
            int tab = line.indexOf('\t');
            if (tab < 0) throw new UnreadableRecord("it has an asset without a version");
            step.add(ASSET_VERSIONS, new Fields().add(1, line.substring(0, tab)).add(2, line.substring(tab + 1)));
        }
        return step.remove(DETAIL);
    }

    private static Fields ticket(String text) {
        Matcher parts = TICKET_TEXT.matcher(text);
        if (!parts.matches()) return new Fields().add(1, text).add(2, PRIORITIES.indexOf("normal"));
        return new Fields()
                .add(1, parts.group(1))
                .add(2, PRIORITIES.indexOf(Objects.requireNonNullElse(parts.group(2), "normal")))
                .add(3, Objects.requireNonNullElse(parts.group(4), ""))
                .add(4, parts.group(3) == null ? 0 : 1);
    }
}
