package io.mobula.run.earlier;

import static io.mobula.run.earlier.Form.NUMBER;
import static io.mobula.run.earlier.Form.TEXT;
import static io.mobula.run.earlier.Format.positional;
import static io.mobula.run.earlier.Layout.list;
import static io.mobula.run.earlier.Layout.map;
import static io.mobula.run.earlier.Layout.number;
import static io.mobula.run.earlier.Layout.text;

import java.util.Map;

/** The earlier formats of triggers, backfills, refreshes, notifications and lineage. */
final class DutyFormats {
    static final Map<Integer, Format> ALL = Map.ofEntries(
            Map.entry(60, TriggerFormats.TRIGGER),
            Map.entry(61, TriggerFormats.WAITING_CAUSE),
            Map.entry(62, positional(number(1))), // ScheduleStart
            Map.entry(63, positional(map(1, TEXT))), // SeenVersions
            Map.entry(64, positional(number(1), text(2))), // HandledRequest
            Map.entry(65, positional(number(1))), // KnownFiles.Edition
            Map.entry(66, positional(list(1, NUMBER))), // KnownFiles.Handled
            Map.entry(67, Format.PLAIN_TEXT), // Standby
            Map.entry(68, BackfillFormats.BACKFILL),
            Map.entry(69, BackfillFormats.PLAN),
            Map.entry(70, Format.PLAIN_TEXT), // DoneBy
            Map.entry(71, BackfillFormats.REFRESH),
            Map.entry(72, BackfillFormats.REFRESH_REQUEST),
            Map.entry(73, positional(text(1), number(2))), // JobEnd
            Map.entry(74, NotificationFormats.RULE),
            Map.entry(75, NotificationFormats.NOTICE),
            Map.entry(76, NotificationFormats.LINEAGE_TARGET),
            Map.entry(77, NotificationFormats.LINEAGE_MARK));

    private DutyFormats() {}
}
