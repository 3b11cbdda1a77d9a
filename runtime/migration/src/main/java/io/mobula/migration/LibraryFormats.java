package io.mobula.migration;

import static io.mobula.migration.Form.DOUBLE_BITS;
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
import static io.mobula.migration.ProgressFormats.NANOS;
import static io.mobula.migration.ValueForms.FILE;
import static io.mobula.migration.ValueForms.VALUE;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;
import io.mobula.migration.Layout.Variant;
import java.util.List;
import java.util.Map;

/** The earlier formats of sweeps, training runs and the control API. */
final class LibraryFormats {
    /** A number that was always zero, and has no field today. */
    private static final Layout ZERO = (in, _) -> {
        var _ = in.varint();
    };

    /** Both variants were written as a value, and the inline one as a value without files. It holds a whole record. */
    private static final Format ENVELOPE = positional(oneOf(
            new Variant(0, 1, message(text(1), ZERO, ZERO)),
            new Variant(1, 2, message(field(1, message(text(1), list(2, FILE))), ZERO))));

    /** The constants of {@code TrialStatus} in their order. They were written by name. */
    private static final List<String> TRIAL_STATUSES =
            List.of("WAITING RUNNING PAUSED RETRYING COMPLETED STOPPED DIVERGED SILENT FAILED LOST TIMED_OUT CANCELLED"
                    .split(" "));

    private static final Form TRIAL_CHANGE = message(
            number(1),
            field(2, LibraryFormats::readStatus),
            text(3),
            field(4, message(number(1), number(2), number(3), number(4))),
            field(5, NANOS),
            list(6, TEXT),
            list(7, message(field(1, DOUBLE_BITS), field(2, VALUE))));

    private static final Format SWEEP_ENTRY = positional(oneOf(
            new Variant(1, 1, message(map(1, TEXT), number(2), number(3))), // Begun
            new Variant(2, 2, message(field(1, NANOS), list(2, TRIAL_CHANGE))), // Progressed
            new Variant(
                    3, 3, message(list(1, message(number(1), field(2, message(list(1, DOUBLE_BITS))))))), // Configured
            new Variant(4, 4, message(list(1, NUMBER))))); // Retried

    private static final Form NUMBER_AND_VALUE = message(number(1), field(2, VALUE));

    private static final Format TRAIN_ENTRY = positional(oneOf(
            new Variant(1, 1, message(number(1), number(2), list(3, TEXT))), // Started
            new Variant(2, 2, NUMBER_AND_VALUE), // Reported
            new Variant(3, 3, NUMBER_AND_VALUE), // Committed
            new Variant(4, 4, message(number(1), text(2))), // AttemptFailed
            new Variant(5, 5, NUMBER_AND_VALUE), // Finished
            new Variant(6, 6, message(text(1))))); // Resizing

    /** Its time was written in whole seconds. */
    private static final Form LOAD = message(field(1, message(number(1))), field(2, DOUBLE_BITS), number(3));

    static final Map<Integer, Format> ALL = Map.ofEntries(
            Map.entry(Kinds.ENVELOPE, ENVELOPE),
            Map.entry(Kinds.CHECKPOINT, positional(number(1), field(2, VALUE))),
            Map.entry(Kinds.ONE_VALUE, positional(ZERO, field(1, VALUE))),
            Map.entry(Kinds.HOST_SLOT, positional(number(1), ZERO, ZERO, ZERO)), // with an empty value
            Map.entry(Kinds.PROGRESS_HEADER, ProgressFormats.HEADER),
            Map.entry(Kinds.SWEEP_UPDATE, ProgressFormats.SWEEP_UPDATE),
            Map.entry(Kinds.TRAIN_UPDATE, ProgressFormats.TRAIN_UPDATE),
            Map.entry(Kinds.SWEEP_ENTRY, SWEEP_ENTRY),
            Map.entry(Kinds.TRAIN_ENTRY, TRAIN_ENTRY),
            Map.entry(Kinds.LOAD_HOUR, positional(list(1, LOAD))));

    private LibraryFormats() {}

    private static long readStatus(WireReader in) {
        String name = in.text();
        if (!TRIAL_STATUSES.contains(name)) throw new UnreadableRecord("it has the unknown status " + name);
        return TRIAL_STATUSES.indexOf(name);
    }
}
