package io.mobula.migration;

import static io.mobula.migration.Form.DOUBLE_BITS;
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

import io.mobula.api.spi.WireReader;
import io.mobula.api.spi.WireWriter;
import io.mobula.migration.Layout.Variant;
import java.time.Duration;

/** The earlier formats of the progress logs of sweeps and training runs. */
final class ProgressFormats {
    /** Nanoseconds, for a {@code Duration}. */
    static final Form NANOS = in -> {
        Duration span = Duration.ofNanos(in.varint());
        return new Fields().add(1, span.getSeconds()).add(2, span.getNano()).toBytes();
    };

    private static final int WHOLE = 0;
    private static final int STEPS = 1;
    private static final int VALUES = 2;
    private static final int TRIAL_VALUE = 6;

    private static final Form PLAIN_VALUE =
            message(oneOf(new Variant(WHOLE, 1, NUMBER), new Variant(1, 2, DOUBLE_BITS), new Variant(2, 3, TEXT)));

    /** A count was written as a plain value that is a whole number. */
    private static final Form COUNT = in -> Fields.of(PLAIN_VALUE.read(in)).number(1);

    /** The number of points, and then the step and the value of each. */
    private static final Form SERIES = message(ProgressFormats::readPoints);

    private static final Form TRIAL_ROW = message(Layout.of(
                    number(1),
                    text(2),
                    text(3),
                    number(4),
                    number(5),
                    field(TRIAL_VALUE, DOUBLE_BITS),
                    number(7),
                    list(8, TEXT),
                    field(9, NANOS),
                    text(10),
                    map(11, PLAIN_VALUE),
                    map(12, PLAIN_VALUE))
            .disguised(ProgressFormats::withoutNaN));

    private static final Form RANK =
            message(map(1, PLAIN_VALUE), field(2, message(number(1), number(2), number(3), number(4))));

    static final Format HEADER = positional(
            field(1, message(number(1), number(2))),
            number(2),
            number(3),
            field(4, message(number(1), number(2), map(3, PLAIN_VALUE))),
            ifMore(text(5)));

    private static final Form SWEEP_SETUP =
            message(text(1), text(2), number(3), number(4), list(5, TEXT), map(6, PLAIN_VALUE), text(7));

    static final Format SWEEP_UPDATE = positional(oneOf(
            new Variant(1, 1, SWEEP_SETUP),
            new Variant(2, 2, message(field(1, TRIAL_ROW), map(2, SERIES))), // TrialChanged
            new Variant(3, 3, message(map(1, COUNT), number(2), number(3), list(4, TEXT))), // Totals
            new Variant(4, 4, message(text(1), text(2), text(3))))); // FirstFailure

    static final Format TRAIN_UPDATE = positional(oneOf(
            new Variant(1, 1, message(text(1), number(2), map(3, PLAIN_VALUE), text(4))), // Setup
            new Variant(2, 2, message(number(1))), // Reserving
            new Variant(3, 3, message(number(1), number(2), list(3, TEXT))), // Started
            new Variant(4, 4, message(text(1), field(2, SERIES))), // Points
            new Variant(5, 5, message(number(1), number(2), list(3, RANK))), // Reached
            new Variant(6, 6, message(number(1), number(2), number(3), number(4), text(5))), // Committed
            new Variant(7, 7, message(number(1), text(2), text(3))), // Failed
            new Variant(8, 8, message(text(1))))); // Resizing

    private ProgressFormats() {}

    private static void readPoints(WireReader in, Fields series) {
        var steps = new WireWriter();
        var values = new WireWriter();
        for (int left = in.smallVarint(); left > 0; left--) {
            steps.varint(in.varint());
            values.eightBytes(in.varint());
        }
        series.addValue(STEPS, steps.toBytes()).addValue(VALUES, values.toBytes());
    }

    /** A trial without a value had NaN in its place. */
    private static Fields withoutNaN(Fields row) {
        return row.value(TRIAL_VALUE) instanceof Double value && value.isNaN() ? row.remove(TRIAL_VALUE) : row;
    }
}
