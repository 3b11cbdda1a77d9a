package io.mobula.migration;

import static io.mobula.migration.Form.NUMBER;
import static io.mobula.migration.Form.TEXT;
import static io.mobula.migration.Format.positional;
import static io.mobula.migration.Layout.list;
import static io.mobula.migration.Layout.map;
import static io.mobula.migration.Layout.number;
import static io.mobula.migration.Layout.text;

import java.util.Map;

/** The earlier formats of triggers, backfills, refreshes, notifications and lineage. */
final class DutyFormats {
    static final Map<Integer, Format> ALL = Map.ofEntries(
            Map.entry(Kinds.TRIGGER, TriggerFormats.TRIGGER),
            Map.entry(Kinds.WAITING_CAUSE, TriggerFormats.WAITING_CAUSE),
            Map.entry(Kinds.SCHEDULE_START, positional(number(1))),
            Map.entry(Kinds.SEEN_VERSIONS, positional(map(1, TEXT))),
            Map.entry(Kinds.HANDLED_REQUEST, positional(number(1), text(2))),
            Map.entry(Kinds.FILES_EDITION, positional(number(1))),
            Map.entry(Kinds.HANDLED_FILES, positional(list(1, NUMBER))),
            Map.entry(Kinds.STANDBY, Format.PLAIN_TEXT),
            Map.entry(Kinds.BACKFILL, BackfillFormats.BACKFILL),
            Map.entry(Kinds.BACKFILL_PLAN, BackfillFormats.PLAN),
            Map.entry(Kinds.DONE_BY, Format.PLAIN_TEXT),
            Map.entry(Kinds.REFRESH, BackfillFormats.REFRESH),
            Map.entry(Kinds.REFRESH_REQUEST, BackfillFormats.REFRESH_REQUEST),
            Map.entry(Kinds.JOB_END, positional(text(1), number(2))),
            Map.entry(Kinds.RULE, NotificationFormats.RULE),
            Map.entry(Kinds.NOTICE, NotificationFormats.NOTICE),
            Map.entry(Kinds.LINEAGE_TARGET, NotificationFormats.LINEAGE_TARGET),
            Map.entry(Kinds.LINEAGE_MARK, NotificationFormats.LINEAGE_MARK));

    private DutyFormats() {}
}
