package io.mobula.run.earlier;

import java.util.Map;

/** The earlier formats of triggers, backfills, notifications and lineage. */
final class DutyFormats {
    static final Map<Integer, Format> ALL = Map.ofEntries();

    private DutyFormats() {}
}
