package io.mobula.migration;

import static io.mobula.migration.Form.DOUBLE_BITS;
import static io.mobula.migration.Form.NUMBER;
import static io.mobula.migration.Form.message;
import static io.mobula.migration.Layout.field;
import static io.mobula.migration.Layout.list;
import static io.mobula.migration.Layout.map;
import static io.mobula.migration.Layout.number;
import static io.mobula.migration.Layout.text;
import static io.mobula.migration.ValueForms.FAILURE;
import static io.mobula.migration.ValueForms.FILE;
import static io.mobula.migration.ValueForms.VALUE;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;
import java.util.List;

/**
 * The earlier layout of a run's events. They followed each other until the record ended, each as its path, its kind and
 * its other fields. The kinds had the numbers of today's variants.
 */
final class EventLayout {
    private static final int PATH = 1;

    private static final int BEGAN = 1;
    private static final int BEGAN_STEP = 2;

    private static final int PRINTED = 5;
    private static final int PRINTED_AT = 3;
    private static final int USAGE = 11;
    private static final int USAGE_CPU = 3;

    /** The time of printed output was the CPU time of a usage before it, whose path had this ending. */
    private static final String TIME_MARK = "!at";

    private static final Form STEP = message(number(1), number(2), text(3), number(4));

    static final Form ARTIFACT =
            message(text(1), text(2), number(3), text(4), field(5, message(text(1), text(2))), field(6, VALUE));

    /** The fields after the path, for the kinds from 1 on. */
    private static final List<Layout> KINDS = List.of(
            Layout.of(field(2, STEP), number(3), number(4), number(5)), // Began
            Layout.of(text(2), number(3)), // Running
            Layout.of(field(2, VALUE), number(3), number(4)), // Succeeded
            Layout.of(field(2, FAILURE), list(3, NUMBER), number(4)), // Failed
            text(2), // Printed
            Layout.of(text(2), number(3), text(4)), // SignalTaken
            Layout.of(number(2), number(3), field(4, VALUE)), // Rounds
            list(2, FILE), // Kept
            field(2, ARTIFACT), // Used
            number(2), // Items
            Layout.of(map(2, DOUBLE_BITS), number(USAGE_CPU), number(4)), // Usage
            number(2)); // AttemptLimit

    static final Layout EVENTS = (in, record) -> {
        while (in.hasMore()) record.add(1, readWithTime(in));
    };

    private EventLayout() {}

    private static Fields readWithTime(WireReader in) {
        Fields first = read(in);
        Fields usage = first.message(USAGE);
        if (!usage.text(PATH).endsWith(TIME_MARK)) return first;
        Fields next = read(in);
        if (!next.has(PRINTED)) throw new UnreadableRecord("it has a time without output");
        return new Fields().add(PRINTED, next.message(PRINTED).add(PRINTED_AT, usage.number(USAGE_CPU)));
    }

    private static Fields read(WireReader in) {
        String path = in.text();
        int kind = in.smallVarint();
        if (kind < 1 || kind > KINDS.size()) throw new UnreadableRecord("it has an event of the unknown kind " + kind);
        Fields event = KINDS.get(kind - 1).read(in).add(PATH, path);
        if (kind == BEGAN) event.change(BEGAN_STEP, step -> StepDetails.reveal(path, step));
        return new Fields().add(kind, event);
    }
}
