package io.mobula.store;

import io.mobula.code.Manifest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Copies a blob to a stream in chunks. It fetches the next chunks while it writes one. Confined to one thread. */
final class BlobReader {
    @SuppressWarnings("ArrayRecordComponent") // chunks are never compared
    private record Chunk(byte[] buffer, int length, CompletableFuture<Void> here) {}

    private final Manifest.Entry blob;
    private final OutputStream into;
    private long writtenBytes;

    BlobReader(Manifest.Entry blob, OutputStream into) {
        this.blob = blob;
        this.into = into;
    }

    /** After a {@link TransferException}, another call continues with the missing bytes. */
    void readRest(BulkPeer peer, ChunkedRead.Pace pace) throws IOException {
        var subject = new Subject.BlobBytes(blob.sha256());
        var asked = new ArrayDeque<Chunk>();
        var spare = new ArrayDeque<byte[]>();
        long next = writtenBytes;
        while (writtenBytes < blob.sizeBytes()) {
            while (asked.size() < BulkPeer.WINDOW_CHUNKS && next < blob.sizeBytes()) {
                int length = (int) Math.min(pace.chunkBytes(), blob.sizeBytes() - next);
                byte[] buffer = spare.isEmpty() ? new byte[length] : spare.remove();
                MemorySegment target = MemorySegment.ofArray(buffer).asSlice(0, length);
                asked.add(new Chunk(buffer, length, peer.read(new ChunkedRead(subject, next, target, pace, _ -> {}))));
                next += length;
            }
            Chunk first = asked.remove();
            await(first.here);
            into.write(first.buffer, 0, first.length);
            writtenBytes += first.length;
            spare.add(first.buffer);
        }
    }

    static void await(CompletableFuture<Void> step) throws IOException {
        try {
            step.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a blob");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TransferException failure) throw failure;
            throw new IOException(e.getCause());
        }
    }
}
