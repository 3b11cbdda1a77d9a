package io.mobula.store;

import io.mobula.code.Manifest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Copies a blob from a peer to a stream in pieces. It fetches the next piece while it writes the current one. */
final class BlobReader {
    /** Size of each of the two buffers. */
    static final int PIECE_BYTES = 4 * BulkPeer.CHUNK_BYTES;

    private static final class Piece {
        final byte[] bytes;
        final int length;
        final CompletableFuture<Void> here;

        Piece(byte[] bytes, int length, CompletableFuture<Void> here) {
            this.bytes = bytes;
            this.length = length;
            this.here = here;
        }
    }

    private final BulkPeer peer;
    private final Manifest.Entry blob;

    BlobReader(BulkPeer peer, Manifest.Entry blob) {
        this.peer = peer;
        this.blob = blob;
    }

    void copyTo(OutputStream into) throws IOException {
        byte[] spare = new byte[(int) Math.min(PIECE_BYTES, blob.sizeBytes())];
        Piece piece = ask(0, spare);
        spare = new byte[(int) Math.min(PIECE_BYTES, Math.max(0, blob.sizeBytes() - PIECE_BYTES))];
        for (long at = 0; at < blob.sizeBytes(); ) {
            await(piece.here);
            Piece present = piece;
            at += present.length;
            piece = ask(at, spare);
            into.write(present.bytes, 0, present.length);
            spare = present.bytes;
        }
    }

    /** Fetches the piece that begins at {@code at}. Past the end of the blob, the piece is empty. */
    private Piece ask(long at, byte[] buffer) {
        int length = (int) Math.min(PIECE_BYTES, blob.sizeBytes() - at);
        MemorySegment target = MemorySegment.ofArray(buffer).asSlice(0, length);
        var read = new ChunkedRead(new ChunkedRead.Subject.BlobBytes(blob.sha256()), at, target);
        return new Piece(buffer, length, peer.read(read));
    }

    private static void await(CompletableFuture<Void> here) throws IOException {
        try {
            here.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a blob");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TransferException failure) throw failure;
            throw new IOException(e.getCause());
        }
    }
}
