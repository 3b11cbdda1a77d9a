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

import io.mobula.migration.Layout.Variant;

/** The earlier formats of notifications, and of the delivery of OpenLineage events. */
final class NotificationFormats {
    /** Whole seconds, for a {@code Duration}. */
    private static final Form SECONDS = message(number(1));

    private static final int URL = 1;
    private static final int SECRET_URL = 2;

    /** The address of a webhook was a text, and then a flag that said whether this was the name of a secret. */
    private static final Form ADDRESS = in -> {
        Fields text = text(1).read(in);
        return new Fields().add(in.varint() == 0 ? URL : SECRET_URL, text).toBytes();
    };

    private static final Form MAIL = message(
            field(1, message(text(1), number(2), number(3))),
            text(2),
            list(3, TEXT),
            list(4, message(text(1), text(2))));

    private static final Form RECEIVER = message(oneOf(
            new Variant(0, 1, message(field(1, ADDRESS), list(2, TEXT))), // Webhook
            new Variant(1, 2, message(text(1))), // Slack
            new Variant(2, 3, MAIL),
            new Variant(3, 4, message(list(1, TEXT), map(2, TEXT))), // Command
            new Variant(4, 5, message(text(1), list(2, TEXT), map(3, TEXT))))); // Mlflow

    private static final Form TARGET = message(field(1, RECEIVER), field(2, SECONDS), list(3, TEXT));
    private static final Form SENDING = message(number(1), number(2), number(3), number(4), number(5), number(6));
    private static final Form OUTBOX = message(number(1), number(2), number(3), number(4), list(5, SENDING));
    private static final Form DELIVERY = message(text(1), field(2, MILLIS), text(3), number(4), number(5), text(6));

    static final Format RULE = positional(
            field(1, message(text(1), list(2, TEXT), list(3, NUMBER), list(4, SECONDS), field(5, TARGET))),
            field(2, message(number(1), field(2, OUTBOX), list(3, TEXT), list(4, DELIVERY))));

    static final Format NOTICE = positional(
            text(1),
            number(2),
            field(3, message(text(1), number(2), text(3), number(4))),
            number(4),
            text(5),
            text(6),
            text(7));

    static final Format LINEAGE_TARGET = positional(
            field(1, message(text(1), number(2), text(3), list(4, TEXT), list(5, TEXT))),
            field(2, message(number(1), number(2), number(3), list(4, TEXT), list(5, TEXT))));

    /** An {@code int} that was written without its sign. */
    private static final Form UNSIGNED = in -> (long) (int) in.varint();

    static final Format LINEAGE_MARK = positional(number(1), field(2, UNSIGNED), number(3), number(4), number(5));

    private NotificationFormats() {}
}
