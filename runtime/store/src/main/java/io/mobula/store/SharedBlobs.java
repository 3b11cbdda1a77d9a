package io.mobula.store;

import io.mobula.code.BlobFetcher;
import io.mobula.code.Manifest;
import io.mobula.core.id.ProcessId;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * Fetches code, durable values and the files of programs for a node or an executor. The readers of a large one form a
 * chain, as those of an object do (BULK-8).
 *
 * @param folder on a disk; it takes the bytes that this process passes on
 */
public record SharedBlobs(ProcessId self, Function<ProcessId, BulkPeer> peers, ServedData served, Path folder) {

    public BlobFetcher at(ProcessId source) {
        return (blob, into) -> fetch(peers.apply(source), blob, into);
    }

    private void fetch(BulkPeer source, Manifest.Entry blob, OutputStream into) throws IOException {
        var timeouts = ReaderTurns.Timeouts.DEFAULT;
        boolean isShared = blob.sizeBytes() > ReaderTurns.SMALL_BYTES
                && !source.peer().node().equals(self.node());
        Optional<PassingBlobs.Use> passing =
                isShared ? served.passing().begin(blob, folder, timeouts.stall()) : Optional.empty();
        if (passing.isEmpty()) {
            source.fetch(blob, into);
            return;
        }
        var turns = new ReaderTurns(peers, source, new Subject.BlobBytes(blob.sha256()), blob.sizeBytes(), timeouts);
        boolean whole = false;
        try {
            read(new BlobReader(blob, passedOn(into, passing.get())), turns);
            whole = true;
        } finally {
            turns.end(whole);
            if (!whole) passing.get().giveUp();
            passing.get().close();
        }
    }

    private static void read(BlobReader reader, ReaderTurns turns) throws IOException {
        BlobReader.await(turns.begin());
        try {
            reader.readRest(turns.peer(), turns.pace());
        } catch (TransferException failure) {
            if (!turns.isAtCopy()) throw failure;
            BlobReader.await(turns.returnToSource());
            reader.readRest(turns.peer(), turns.pace());
        }
    }

    private static OutputStream passedOn(OutputStream into, PassingBlobs.Use passing) {
        return new FilterOutputStream(into) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                passing.append(ByteBuffer.wrap(bytes, offset, length));
                out.write(bytes, offset, length);
            }
        };
    }
}
