package io.mobula.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.mobula.code.Sha256;
import io.mobula.core.message.DurableValue;
import io.mobula.wire.message.RecordFormat;
import java.io.IOException;
import java.util.Optional;

/** Converts bulk frames to and from their headers. Refuses headers that break a limit. */
final class BulkCodec {
    /** Longest payload of a chunk. */
    static final int MAX_CHUNK_BYTES = 4 << 20;
    /** Longest header. */
    static final int MAX_HEADER_BYTES = 2 << 10;
    /** Longest error text in characters. Longer ones are cut, so that the header fits. */
    private static final int MAX_TEXT = 600;

    private static final RecordFormat FORMAT = new RecordFormat(_ -> Optional.empty(), new CommonFrames());

    /** @param messageBytes the length of the frame's message about files, which follows the header */
    record Header(BulkFrame frame, int messageBytes) {}

    /** Reads the bytes that follow a header. */
    interface Rest {
        ByteString read(int length) throws IOException;
    }

    private BulkCodec() {}

    static byte[] encode(BulkFrame frame) {
        Header header = switch (frame) {
            case BulkFrame.AskFiles(int id, ByteString message) ->
                new Header(new BulkFrame.AskFiles(id, ByteString.EMPTY), message.size());
            case BulkFrame.FilesAnswer(int id, ByteString message) ->
                new Header(new BulkFrame.FilesAnswer(id, ByteString.EMPTY), message.size());
            case BulkFrame.NotFound(int id, String what) -> new Header(new BulkFrame.NotFound(id, cut(what)), 0);
            case BulkFrame.Failed(int id, String why) -> new Header(new BulkFrame.Failed(id, cut(why)), 0);
            default -> new Header(frame, 0);
        };
        return FORMAT.encode(header, Header.class);
    }

    static BulkFrame decode(byte[] bytes, Rest rest) throws IOException {
        Header header;
        try {
            header = FORMAT.decode(bytes, Header.class);
        } catch (InvalidProtocolBufferException e) {
            throw new BulkProtocolException("its header cannot be parsed: " + e.getMessage());
        }
        switch (header.frame) {
            case BulkFrame.AskFiles ask -> {
                return new BulkFrame.AskFiles(ask.id(), message(header, rest));
            }
            case BulkFrame.FilesAnswer answer -> {
                return new BulkFrame.FilesAnswer(answer.id(), message(header, rest));
            }
            case BulkFrame.ReadObject read -> checkPart(read.offset(), read.length());
            case BulkFrame.ReadBlob read -> {
                checkHash(read.sha256());
                checkPart(read.offset(), read.length());
            }
            case BulkFrame.OfferBlob offer -> check(new DurableValue(offer.sha256(), offer.sizeBytes()));
            case BulkFrame.Data data -> checkPart(0, data.length());
            case BulkFrame.AskTurn ask -> check(ask.subject());
            case BulkFrame.EndTurn end -> check(end.subject());
            case BulkFrame.AskValue ask -> check(ask.value());
            case BulkFrame.Saved saved -> check(saved.value());
            case BulkFrame.Lent lent -> checkOffset(Math.min(lent.offset(), lent.sizeBytes()));
            case BulkFrame.Alive _,
                    BulkFrame.SaveObject _,
                    BulkFrame.LoanRequest _,
                    BulkFrame.MapFirst _,
                    BulkFrame.NotFound _,
                    BulkFrame.Done _,
                    BulkFrame.Failed _,
                    BulkFrame.Elsewhere _ -> {}
        }
        return header.frame;
    }

    private static ByteString message(Header header, Rest rest) throws IOException {
        if (header.messageBytes == 0) return ByteString.EMPTY;
        checkPart(0, header.messageBytes);
        return rest.read(header.messageBytes);
    }

    private static void check(DurableValue value) throws BulkProtocolException {
        checkHash(value.sha256());
        checkOffset(value.sizeBytes());
    }

    private static void check(Subject subject) throws BulkProtocolException {
        if (subject instanceof Subject.BlobBytes(String hash)) checkHash(hash);
    }

    /** A hash becomes the name of a file. */
    private static void checkHash(String text) throws BulkProtocolException {
        if (!Sha256.isName(text)) throw new BulkProtocolException("its hash is not 64 hexadecimal digits");
    }

    private static void checkOffset(long value) throws BulkProtocolException {
        if (value < 0) throw new BulkProtocolException("it names the offset or size " + Long.toUnsignedString(value));
    }

    private static void checkPart(long offset, int length) throws BulkProtocolException {
        checkOffset(offset);
        if (length <= 0 || length > MAX_CHUNK_BYTES) {
            throw new BulkProtocolException("its chunk has %s bytes, allowed are 1 to %d"
                    .formatted(Integer.toUnsignedString(length), MAX_CHUNK_BYTES));
        }
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT);
    }
}
