package io.mobula.run.earlier;

import static io.mobula.run.earlier.Form.DOUBLE_BITS;
import static io.mobula.run.earlier.Form.NUMBER;
import static io.mobula.run.earlier.Form.TEXT;
import static io.mobula.run.earlier.Form.message;
import static io.mobula.run.earlier.Format.positional;
import static io.mobula.run.earlier.Layout.field;
import static io.mobula.run.earlier.Layout.list;
import static io.mobula.run.earlier.Layout.map;
import static io.mobula.run.earlier.Layout.number;
import static io.mobula.run.earlier.Layout.oneOf;
import static io.mobula.run.earlier.Layout.text;
import static io.mobula.run.earlier.ProgressFormats.NANOS;
import static io.mobula.run.earlier.ValueForms.FILE;
import static io.mobula.run.earlier.ValueForms.VALUE;

import io.mobula.run.earlier.Layout.Variant;
import io.mobula.run.record.UnreadableRecord;
import io.mobula.run.record.WireReader;
import java.util.List;
import java.util.Map;

/** The earlier formats of sweeps, training runs and the control API. */
final class LibraryFormats {
    /** A number that was always zero, and has no field today. */
    private static final Layout ZERO = (in, _) -> in.varint();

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
            Map.entry(90, ENVELOPE),
            Map.entry(91, positional(number(1), field(2, VALUE))), // RunData.Checkpoint
            Map.entry(92, positional(ZERO, field(1, VALUE))), // RunData.OneValue
            Map.entry(93, positional(number(1), ZERO, ZERO, ZERO)), // HostSlot, with an empty value
            Map.entry(94, ProgressFormats.HEADER),
            Map.entry(95, ProgressFormats.SWEEP_UPDATE),
            Map.entry(96, ProgressFormats.TRAIN_UPDATE),
            Map.entry(97, SWEEP_ENTRY),
            Map.entry(98, TRAIN_ENTRY),
            Map.entry(99, positional(list(1, LOAD)))); // LoadHistory.Hour

    private LibraryFormats() {}

    private static long readStatus(WireReader in) {
        String name = in.text();
        if (!TRIAL_STATUSES.contains(name)) throw new UnreadableRecord("it has the unknown status " + name);
        return TRIAL_STATUSES.indexOf(name);
    }
}
