package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Selects runs by the day under which lists show them: their date in the zone of its schedule, or else their start.
 *
 * @param last included
 * @param zone the zone for runs without a date
 */
record DayRange(LocalDate first, LocalDate last, ZoneId zone) {
    /** Empty if the request has neither {@code from} nor {@code to}. */
    static Optional<DayRange> of(ApiRequest request) {
        if (request.query("from").isEmpty() && request.query("to").isEmpty()) return Optional.empty();
        try {
            return Optional.of(new DayRange(
                    request.query("from").map(LocalDate::parse).orElse(LocalDate.MIN),
                    request.query("to").map(LocalDate::parse).orElse(LocalDate.MAX),
                    ZoneId.of(request.query("zone").orElseThrow())));
        } catch (DateTimeException wrong) {
            throw ApiException.badRequest(
                    "The parameters from and to need dates such as 2026-03-01, and zone needs a time zone such as Europe/Berlin.");
        }
    }

    boolean contains(RunIndex.Row run, RunCauses causes) {
        Instant time = Instant.ofEpochMilli(run.dateMillis());
        LocalDate earliest = LocalDate.ofInstant(time, ZoneOffset.MIN);
        LocalDate latest = LocalDate.ofInstant(time, ZoneOffset.MAX);
        // The zone of a date costs a request to the journal, and matters only near the ends of the range.
        if (latest.isBefore(first) || earliest.isAfter(last)) return false;
        if (contains(earliest) && contains(latest)) return true;
        return contains(causes.date(run.summary())
                .map(OffsetDateTime::toLocalDate)
                .orElseGet(() -> LocalDate.ofInstant(time, zone)));
    }

    private boolean contains(LocalDate day) {
        return !day.isBefore(first) && !day.isAfter(last);
    }
}
