package io.mobula.migration;

import static io.mobula.migration.Form.TEXT;
import static io.mobula.migration.Form.message;
import static io.mobula.migration.Format.positional;
import static io.mobula.migration.Layout.field;
import static io.mobula.migration.Layout.ifMore;
import static io.mobula.migration.Layout.list;
import static io.mobula.migration.Layout.number;
import static io.mobula.migration.Layout.oneOf;
import static io.mobula.migration.Layout.text;

import io.mobula.migration.Layout.Variant;
import java.time.LocalDate;

/** The earlier formats of backfills and refreshes. */
final class BackfillFormats {
    private static final Form PROGRESS =
            message(number(1), number(2), field(3, message(number(1), number(2), number(3))), list(4, TEXT), text(5));

    static final Format BACKFILL =
            positional(field(1, message(text(1), text(2), number(3), number(4))), field(2, PROGRESS));

    private static final int ITEMS = 3;
    private static final int TIMES = 1;
    private static final int TIMES_SCHEDULE = 2;
    private static final int TIMES_ZONE = 5;

    /** The zone of times was the end of the plan, and only if their schedule had another. It has this number until it is revealed. */
    private static final int LAST_ZONE = 7;

    private static final Layout TIMES_WITHOUT_ZONE =
            Layout.of(text(1), field(TIMES_SCHEDULE, TriggerFormats.SCHEDULE), number(3), number(4));

    private static final Form ANY_ITEMS = message(oneOf(
            new Variant(1, TIMES, message(TIMES_WITHOUT_ZONE)),
            new Variant(2, 2, message(list(1, TEXT))), // Partitions
            new Variant(3, 3, message(field(1, message(TIMES_WITHOUT_ZONE, text(TIMES_ZONE))))))); // NewestFirst

    static final Format PLAN = positional(Layout.of(
                    text(1), text(2), field(ITEMS, ANY_ITEMS), number(4), number(5), number(6), ifMore(text(LAST_ZONE)))
            .disguised(BackfillFormats::zoneIntoTimes));

    static final Format REFRESH = positional(
            text(1),
            number(2),
            number(3),
            number(4),
            text(5),
            list(6, TEXT),
            field(7, message(number(1), number(2), number(3), number(4))),
            list(8, message(text(1), text(2), number(3))));

    /** A date was a text such as 2026-03-01. */
    private static final Form DATE = in -> {
        LocalDate date = LocalDate.parse(in.text());
        return new Fields()
                .add(1, date.getYear())
                .add(2, date.getMonthValue())
                .add(3, date.getDayOfMonth())
                .toBytes();
    };

    static final Format REFRESH_REQUEST = positional(
            list(1, TEXT), field(2, message(list(1, DATE), list(2, DATE), list(3, TEXT))), list(3, TEXT), number(4));

    private BackfillFormats() {}

    private static Fields zoneIntoTimes(Fields plan) {
        if (!plan.message(ITEMS).has(TIMES)) return plan;
        Fields times = plan.message(ITEMS).message(TIMES);
        times.add(TIMES_ZONE, plan.has(LAST_ZONE) ? plan.text(LAST_ZONE) : zoneOfSchedule(times));
        return plan.remove(LAST_ZONE).remove(ITEMS).add(ITEMS, new Fields().add(TIMES, times));
    }

    private static String zoneOfSchedule(Fields times) {
        Fields schedule = times.message(TIMES_SCHEDULE);
        return schedule.has(TriggerFormats.CRON)
                ? schedule.message(TriggerFormats.CRON).text(TriggerFormats.CRON_ZONE)
                : "Z";
    }
}
