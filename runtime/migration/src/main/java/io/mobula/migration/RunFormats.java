package io.mobula.migration;

import static io.mobula.migration.Form.NUMBER;
import static io.mobula.migration.Form.TEXT;
import static io.mobula.migration.Form.message;
import static io.mobula.migration.Format.positional;
import static io.mobula.migration.Layout.field;
import static io.mobula.migration.Layout.ifMore;
import static io.mobula.migration.Layout.list;
import static io.mobula.migration.Layout.map;
import static io.mobula.migration.Layout.number;
import static io.mobula.migration.Layout.oneOf;
import static io.mobula.migration.Layout.text;
import static io.mobula.migration.ValueForms.FAILURE;
import static io.mobula.migration.ValueForms.VALUE;

import io.mobula.migration.Layout.Variant;
import java.util.Map;

/** The earlier formats of a run's summary, ending, commands and events, and of the feed of runs. */
final class RunFormats {
    private static final Format SUMMARY = positional(
            field(1, message(text(1), number(2), text(3), number(4))),
            text(2),
            number(3),
            number(4),
            text(5),
            ifMore(number(6)));

    private static final Format ENDING = positional(oneOf(
            new Variant(1, 1, message(field(1, VALUE))), new Variant(0, 2, message(field(1, FAILURE), list(2, TEXT)))));

    private static final int START = 1;
    private static final int START_INPUT_TYPE = 3;
    private static final int START_TRACE = 4;

    /** A start with an input type was a kind of its own. It has this number only until it is revealed. */
    private static final int JSON_START = 6;

    /** A start with a cause and without a trace had two empty texts in the trace's place. */
    private static final Layout TRACE_AND_CAUSE =
            ifMore(field(START_TRACE, message(text(1), text(2))), ifMore(field(5, VALUE)));

    private static final Form DEFINE = message(
            text(1),
            field(2, VALUE),
            field(3, VALUE),
            field(4, VALUE),
            ifMore(field(5, VALUE), ifMore(list(6, NUMBER), number(7))));

    private static final Format COMMAND = positional(oneOf(
                    new Variant(1, START, message(field(1, VALUE), number(2), TRACE_AND_CAUSE)),
                    new Variant(
                            6,
                            JSON_START,
                            message(field(1, VALUE), number(2), text(START_INPUT_TYPE), TRACE_AND_CAUSE)),
                    new Variant(2, 2, DEFINE),
                    new Variant(3, 3, message(text(1), text(2), field(3, VALUE), number(4))), // Send
                    new Variant(4, 4, message(list(1, TEXT), list(2, TEXT), ifMore(list(3, TEXT)))), // Restart
                    new Variant(5, 5, NUMBER), // Control
                    new Variant(7, 7, message(map(1, NUMBER))), // SkipPause
                    new Variant(8, 8, message(list(1, TEXT), number(2), text(3), number(4))), // Mark
                    new Variant(9, 9, message(text(1), text(2)))) // CopiedFrom
            .disguised(RunFormats::joinStarts));

    static final Map<Integer, Format> ALL = Map.of(
            Kinds.SUMMARY, SUMMARY,
            Kinds.ENDING, ENDING,
            Kinds.COMMAND, COMMAND,
            Kinds.EVENT_BATCH, positional(EventLayout.EVENTS),
            Kinds.VALUE, positional(ValueForms.VALUE_FIELDS),
            Kinds.RUN_ID, Format.PLAIN_TEXT,
            Kinds.COUNTER, positional(number(1)),
            Kinds.FEED_DROPPED, positional(number(1), text(2), number(3), number(4)),
            Kinds.FEED_LIMIT, positional(number(1)));

    private RunFormats() {}

    private static Fields joinStarts(Fields command) {
        if (!command.has(START) && !command.has(JSON_START)) return command;
        Fields start = command.message(command.has(START) ? START : JSON_START);
        if (start.message(START_TRACE).text(1).isEmpty()) start.remove(START_TRACE);
        return new Fields().add(START, start);
    }
}
