package io.mobula.trigger.log;

import io.mobula.api.spi.Transaction;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.util.Objects;
import java.util.Optional;

/** Stores the causes that wait. One that is too large for a transaction is saved as a value, which its record names. */
public record WaitingCauses(RecordJournal journal, Values values) {
    private static final int MAX_RECORD_BYTES = Transaction.MOST_BYTES * 3 / 4;

    public void add(Transaction change, String stream, PendingCause cause) {
        byte[] bytes = RecordCodec.bytes(cause);
        change.delete(stream);
        if (bytes.length <= MAX_RECORD_BYTES) {
            change.append(stream, bytes);
        } else {
            Value saved = values.save(bytes, "a waiting cause");
            RecordJournal.append(change, stream, new WaitingCause.Saved(saved))
                    .keep(stream, saved.saved().files());
        }
    }

    /** Empty if another process has just taken the cause. */
    public Optional<PendingCause> find(String stream) {
        return journal.record(stream, 0, WaitingCause.class).map(waiting -> switch (waiting) {
            case PendingCause whole -> whole;
            case WaitingCause.Saved(Value saved) ->
                RecordCodec.read((byte[]) Objects.requireNonNull(values.load(saved)), PendingCause.class);
        });
    }
}
