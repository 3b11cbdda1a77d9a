package io.mobula.run.record;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import java.util.Optional;

/**
 * The header of a stream as it was read. A transaction that is changed through it commits only if nobody has changed
 * the stream since.
 *
 * @param value empty if the stream does not exist or has no header
 */
public record Header<T>(String stream, long version, Optional<T> value) {
    public static <T> Header<T> of(Journal.Stream stream, Class<T> type) {
        byte[] bytes = stream.header();
        return new Header<>(
                stream.name(),
                stream.version(),
                bytes.length == 0 ? Optional.empty() : Optional.of(RecordCodec.read(bytes, type)));
    }

    /** The header of a stream that does not exist yet. */
    public static <T> Header<T> absent(String stream) {
        return new Header<>(stream, Journal.ABSENT, Optional.empty());
    }

    public boolean exists() {
        return version != Journal.ABSENT;
    }

    /** Adds only the condition that the stream is unchanged. */
    @CanIgnoreReturnValue
    public Transaction expect(Transaction change) {
        return change.expect(stream, version);
    }

    @CanIgnoreReturnValue
    public Transaction replace(Transaction change, T next) {
        return RecordJournal.setHeader(expect(change), stream, next);
    }

    /** Deletes the stream with its records. */
    @CanIgnoreReturnValue
    public Transaction delete(Transaction change) {
        return expect(change).delete(stream);
    }
}
