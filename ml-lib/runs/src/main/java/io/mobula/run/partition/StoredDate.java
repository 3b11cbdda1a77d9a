package io.mobula.run.partition;

import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import java.time.LocalDate;

/** The stored form of a day, such as {@code 2026-03-01}. */
record StoredDate(@Field(1) String iso) implements StandIn<LocalDate> {
    static StoredDate of(LocalDate day) {
        return new StoredDate(day.toString());
    }

    @Override
    public LocalDate original() {
        return LocalDate.parse(iso);
    }
}
