package io.mobula.store;

import static io.mobula.store.Samples.key;
import static io.mobula.store.Samples.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.ValueRequest;
import io.mobula.store.memory.ArenaAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BulkCodecTest {
    private static final ByteString LONG_MESSAGE = ByteString.copyFromUtf8("m".repeat(5000));
    private static final DurableValue VALUE = new DurableValue("ab".repeat(32), 9);

    static List<BulkFrame> frames() {
        var blob = new Subject.BlobBytes(VALUE.sha256());
        return List.of(
                new BulkFrame.ReadObject(300, key(5), 1 << 20, 1 << 20),
                new BulkFrame.ReadBlob(2, VALUE.sha256(), 7, 9),
                new BulkFrame.OfferBlob(3, VALUE.sha256(), 12345),
                new BulkFrame.Data(4, 1 << 20),
                new BulkFrame.NotFound(5, "x"),
                new BulkFrame.Done(6),
                new BulkFrame.Failed(7, "y"),
                new BulkFrame.AskTurn(8, object(5), true, false),
                new BulkFrame.EndTurn(9, object(5), true),
                new BulkFrame.AskTurn(8, blob, false, true),
                new BulkFrame.EndTurn(9, blob, true),
                new BulkFrame.Elsewhere(10, new ProcessId(ProcessId.Kind.NODE, 2, 3, 4)),
                new BulkFrame.GiveBack(11, List.of(1L, 300L)),
                new BulkFrame.Lent(12, 4096, 9),
                new BulkFrame.MapFirst(13, new ArenaAddress(7, 8, "a")),
                new BulkFrame.Borrow(14, key(5), 2, 7, Optional.of("a")),
                new BulkFrame.Alive(),
                new BulkFrame.AskValue(4, ValueRequest.SAVE, VALUE),
                new BulkFrame.AskValue(4, ValueRequest.UNCLAIM, VALUE),
                new BulkFrame.SaveObject(5, key(5)),
                new BulkFrame.Saved(6, VALUE),
                new BulkFrame.AskFiles(7, LONG_MESSAGE),
                new BulkFrame.FilesAnswer(7, LONG_MESSAGE),
                new BulkFrame.FilesAnswer(7, ByteString.EMPTY));
    }

    @ParameterizedTest
    @MethodSource("frames")
    void aFrameIsReadAsItWasWritten(BulkFrame frame) throws Exception {
        byte[] header = BulkCodec.encode(frame);
        assertTrue(header.length <= BulkCodec.MAX_HEADER_BYTES, header.length + " bytes");
        assertEquals(frame, BulkCodec.decode(header, length -> LONG_MESSAGE.substring(0, length)));
    }

    @Test
    void cutsLongErrorTextsSoThatTheHeaderFits() {
        int size = BulkCodec.encode(new BulkFrame.Failed(-1, "\uffff".repeat(5000))).length;
        assertTrue(size <= BulkCodec.MAX_HEADER_BYTES, size + " bytes");
    }
}
