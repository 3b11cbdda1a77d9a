package io.mobula.journal;

import io.mobula.api.spi.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Transactions of one client that share an entry of the replicated log. A client sends its next batch only after the
 * answer to this one.
 *
 * @param sequence counts the client's batches
 * @param knownTransaction a transaction that was committed before the batch was first sent
 * @param transactions empty in place of each one that the leader has refused for lack of disk space, or for a project's limits
 */
record WriteBatch(UUID client, long sequence, long knownTransaction, List<Optional<Transaction>> transactions) {
    private static final int FORMAT = 2;

    /** The same layout, with records that need the {@link JournalMigration}. */
    private static final int OLD_FORMAT = 1;

    private static final int NO_SPACE = -1;

    private static final int STREAM = 1;
    private static final int EXPECT = 2;
    private static final int SET_HEADER = 3;
    private static final int APPEND = 4;
    private static final int KEEP = 5;
    private static final int DELETE = 6;

    WriteBatch onlyDeletions() {
        return new WriteBatch(
                client,
                sequence,
                knownTransaction,
                transactions.stream()
                        .map(one -> one.filter(Transactions::onlyDeletes))
                        .toList());
    }

    /** @param reasons gets a text for each transaction, which is empty if it is accepted */
    WriteBatch within(StorageLimits limits, List<String> reasons) {
        var accepted = new ArrayList<Optional<Transaction>>();
        for (Optional<Transaction> one : transactions) {
            Optional<String> refusal = one.flatMap(limits::refusal);
            reasons.add(refusal.orElse(""));
            accepted.add(one.filter(_ -> refusal.isEmpty()));
        }
        return new WriteBatch(client, sequence, knownTransaction, accepted);
    }

    byte[] encode() {
        var out = new Encoder();
        out.putByte(FORMAT);
        out.putId(client);
        out.putLong(sequence);
        out.putLong(knownTransaction);
        for (Optional<Transaction> one : transactions)
            one.ifPresentOrElse(transaction -> encode(transaction, out), () -> out.putInt(NO_SPACE));
        return out.toBytes();
    }

    private static void encode(Transaction transaction, Encoder out) {
        out.putInt(transaction.parts().size());
        String stream = "";
        for (Transaction.Part part : transaction.parts()) {
            if (!part.stream().equals(stream)) {
                stream = part.stream();
                out.putByte(STREAM);
                out.putText(stream);
            }
            switch (part) {
                case Transaction.Expect expect -> {
                    out.putByte(EXPECT);
                    out.putLong(expect.version());
                }
                case Transaction.SetHeader set -> {
                    out.putByte(SET_HEADER);
                    out.putBytes(set.header());
                }
                case Transaction.Append append -> {
                    out.putByte(APPEND);
                    out.putBytes(append.record());
                }
                case Transaction.Keep keep -> {
                    out.putByte(KEEP);
                    out.putList(keep.files(), out::putFile);
                }
                case Transaction.Delete _ -> out.putByte(DELETE);
            }
        }
    }

    static boolean isOld(byte[] encoded) {
        return encoded[0] == OLD_FORMAT;
    }

    static WriteBatch decode(byte[] bytes) {
        var in = ByteBuffer.wrap(bytes);
        int format = in.get();
        if (format != FORMAT && format != OLD_FORMAT)
            throw new IllegalArgumentException("a newer release of Mobula wrote transactions in format " + format);
        var transactions = new ArrayList<Optional<Transaction>>();
        var batch = new WriteBatch(Encoder.getId(in), in.getLong(), in.getLong(), transactions);
        while (in.hasRemaining()) {
            int parts = in.getInt();
            transactions.add(parts == NO_SPACE ? Optional.empty() : Optional.of(transaction(parts, in)));
        }
        return batch;
    }

    private static Transaction transaction(int parts, ByteBuffer in) {
        var transaction = new Transaction();
        String stream = "";
        while (transaction.parts().size() < parts) {
            int tag = in.get();
            switch (tag) {
                case STREAM -> stream = Encoder.getText(in);
                case EXPECT -> transaction.expect(stream, in.getLong());
                case SET_HEADER -> transaction.setHeader(stream, Encoder.getBytes(in));
                case APPEND -> transaction.append(stream, Encoder.getBytes(in));
                case KEEP -> transaction.add(new Transaction.Keep(stream, Encoder.getList(in, Encoder::getFile)));
                case DELETE -> transaction.delete(stream);
                default -> throw new IllegalArgumentException("a transaction has the unknown tag " + tag);
            }
        }
        return transaction;
    }
}
