package io.mobula.migration;

import static io.mobula.migration.Form.MILLIS;
import static io.mobula.migration.Form.NUMBER;
import static io.mobula.migration.Form.TEXT;
import static io.mobula.migration.Form.message;
import static io.mobula.migration.Format.positional;
import static io.mobula.migration.Layout.field;
import static io.mobula.migration.Layout.list;
import static io.mobula.migration.Layout.map;
import static io.mobula.migration.Layout.number;
import static io.mobula.migration.Layout.oneOf;
import static io.mobula.migration.Layout.text;
import static io.mobula.migration.ValueForms.VALUE;

import io.mobula.migration.Layout.Variant;

/** The earlier formats of triggers and of their waiting causes. */
final class TriggerFormats {
    static final int CRON = 1;
    static final int CRON_ZONE = 2;

    private static final int TRIGGER_DEFINITION = 1;
    private static final int TRIGGER_STATE = 2;
    private static final int DEFINITION_SOURCE = 2;
    private static final int NEW_FILES = 3;
    private static final int RUN_ENDS = 4;
    private static final int POSITION = 2;
    private static final int HANDLED_MILLIS = 1;
    private static final int FEED_CURSOR = 2;
    private static final int IS_LISTED = 3;

    static final Form SCHEDULE = message(
            oneOf(new Variant(1, CRON, message(text(1), text(CRON_ZONE))), new Variant(2, 2, message(number(1)))));

    private static final Form ARRIVAL = message(number(1), text(2), field(3, MILLIS));
    private static final Form S3_ACCESS = message(text(1), text(2), text(3), text(4));

    private static final Form SOURCE = message(oneOf(
            new Variant(1, 1, message(field(1, SCHEDULE), number(2), list(3, ARRIVAL))), // Times
            new Variant(2, 2, message(text(1))), // Webhook
            new Variant(3, NEW_FILES, message(text(1), text(2), field(3, MILLIS), field(4, S3_ACCESS))),
            new Variant(4, RUN_ENDS, message(text(1), list(2, NUMBER))),
            new Variant(5, 5, message(text(1), field(2, MILLIS))), // Stale
            new Variant(6, 6, message(list(1, TEXT), field(2, MILLIS))), // Changed
            new Variant(7, 7, message(text(1), field(2, MILLIS))), // Deadline
            new Variant(8, 8, message(field(1, MILLIS))))); // Once

    private static final Form DEFINITION =
            message(text(1), field(DEFINITION_SOURCE, SOURCE), number(3), text(4), list(5, TEXT));
    private static final Form FIRING = message(field(1, MILLIS), text(2), number(3), text(4));
    private static final Form STATE = message(
            number(1),
            number(POSITION),
            number(3),
            text(4),
            field(5, message(number(1), number(2))),
            text(6),
            list(7, FIRING));

    static final Format TRIGGER =
            positional(Layout.of(field(TRIGGER_DEFINITION, DEFINITION), field(TRIGGER_STATE, STATE))
                    .disguised(TriggerFormats::positionFromNumber));

    private static final int PENDING = 1;
    private static final int SAVED = 2;
    private static final int KEY = 1;
    private static final Form CAUSE = message(text(1), text(2), list(3, TEXT), map(4, TEXT));
    private static final Layout AFTER_KEY = Layout.of(text(2), number(3), list(4, TEXT), field(5, CAUSE));
    private static final Layout SAVED_VALUE = field(1, VALUE);

    /** A cause that was saved as a value had an empty key, and then that value. */
    static final Format WAITING_CAUSE = positional((in, waiting) -> {
        String key = in.text();
        if (key.isEmpty()) waiting.add(SAVED, SAVED_VALUE.read(in));
        else waiting.add(PENDING, AFTER_KEY.read(in).add(KEY, key));
    });

    private TriggerFormats() {}

    /** The position was one number, whose meaning depended on the source. For files, 0 meant that they were listed. */
    private static Fields positionFromNumber(Fields trigger) {
        Fields source = trigger.message(TRIGGER_DEFINITION).message(DEFINITION_SOURCE);
        Fields state = trigger.message(TRIGGER_STATE);
        long number = state.number(POSITION);
        var position = new Fields();
        if (source.has(NEW_FILES) && number == 0) position.add(IS_LISTED, 1);
        else position.add(source.has(RUN_ENDS) ? FEED_CURSOR : HANDLED_MILLIS, number);
        return trigger.remove(TRIGGER_STATE)
                .add(TRIGGER_STATE, state.remove(POSITION).add(POSITION, position));
    }
}
