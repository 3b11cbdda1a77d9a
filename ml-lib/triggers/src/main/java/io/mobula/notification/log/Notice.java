package io.mobula.notification.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.notification.Notification.Event;
import io.mobula.run.log.Digests;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.ShortText;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * One event of a run. It has all that a message says, because the run may be deleted before the message is sent.
 *
 * @param step the path of the step that waits or is tried again; empty for other events
 * @param signal the signal for which the step waits; empty for other events
 * @param detail the failure, or how slow the run is; may be empty
 */
@StoredRecord(75)
public record Notice(
        @Field(1) String id,
        @Field(2) Event event,
        @Field(3) RunSummary.Identity run,
        @Field(4) long atMillis,
        @Field(5) String step,
        @Field(6) String signal,
        @Field(7) String detail) {
    private static final int MOST_TEXT_CHARS = 1_000;
    private static final int ID_DIGITS = 32;

    public Notice {
        step = ShortText.of(step, MOST_TEXT_CHARS);
        detail = ShortText.of(detail, MOST_TEXT_CHARS);
    }

    /** An id that depends only on these parts. */
    public static String idOf(Object... parts) {
        String all = Arrays.stream(parts).map(String::valueOf).collect(Collectors.joining("\n"));
        return Digests.hex(Digests.sha256(all.getBytes(UTF_8))).substring(0, ID_DIGITS);
    }
}
