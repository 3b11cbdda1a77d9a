package io.mobula.code;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.NavigableMap;

/** Unchangeable bytes that can be read at any position. */
public sealed interface Blob {
    int PIECE_BYTES = 1 << 20;

    long sizeBytes();

    /** Fills {@code into} with the bytes from {@code offset} on. The blob must have that many. */
    void read(long offset, ByteBuffer into) throws IOException;

    /** Writes all bytes in pieces. */
    default void copyTo(OutputStream out) throws IOException {
        byte[] piece = new byte[(int) Math.min(PIECE_BYTES, sizeBytes())];
        for (long at = 0; at < sizeBytes(); at += piece.length) {
            int length = (int) Math.min(piece.length, sizeBytes() - at);
            read(at, ByteBuffer.wrap(piece, 0, length));
            out.write(piece, 0, length);
        }
    }

    final class InMemory implements Blob {
        private final byte[] bytes;

        InMemory(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public long sizeBytes() {
            return bytes.length;
        }

        @Override
        public void read(long offset, ByteBuffer into) throws IOException {
            if (offset < 0 || offset > bytes.length - into.remaining()) throw new EOFException("offset " + offset);
            into.put(bytes, (int) offset, into.remaining());
        }
    }

    /** Bytes in a memory segment. They are valid only as long as the creator of this object promises. */
    record InSegment(MemorySegment bytes) implements Blob {
        @Override
        public long sizeBytes() {
            return bytes.byteSize();
        }

        @Override
        public void read(long offset, ByteBuffer into) throws IOException {
            if (offset < 0 || offset > bytes.byteSize() - into.remaining()) throw new EOFException("offset " + offset);
            into.put(bytes.asSlice(offset, into.remaining()).asByteBuffer());
        }
    }

    /**
     * Bytes in a file. It is opened for each read, so that readers keep no files open. If the file was deleted
     * meanwhile, that read fails.
     */
    record InFile(Path path, long sizeBytes) implements Blob {
        @Override
        public void read(long offset, ByteBuffer into) throws IOException {
            try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
                new InChannel(channel, sizeBytes).read(offset, into);
            } catch (EOFException tooShort) {
                throw new EOFException(path + ": " + tooShort.getMessage());
            }
        }
    }

    /** Bytes in an open file. They are valid until the creator of this object closes it. */
    record InChannel(FileChannel channel, long sizeBytes) implements Blob {
        @Override
        public void read(long offset, ByteBuffer into) throws IOException {
            for (long at = offset; into.hasRemaining(); ) {
                int count = channel.read(into, at);
                if (count < 0) throw new EOFException("the file ends at " + at);
                at += count;
            }
        }
    }

    /**
     * A blob whose bytes are in several memory segments.
     *
     * @param pieces segments without gaps between them, by the offset at which each begins; none is empty
     */
    record InPieces(NavigableMap<Long, MemorySegment> pieces, long sizeBytes) implements Blob {
        @Override
        public void read(long offset, ByteBuffer into) throws IOException {
            if (offset < 0 || offset > sizeBytes - into.remaining()) throw new EOFException("offset " + offset);
            long at = offset;
            while (into.hasRemaining()) {
                Map.Entry<Long, MemorySegment> piece = pieces.floorEntry(at);
                long skipped = at - piece.getKey();
                int length = (int) Math.min(into.remaining(), piece.getValue().byteSize() - skipped);
                MemorySegment.copy(piece.getValue(), skipped, MemorySegment.ofBuffer(into), 0, length);
                into.position(into.position() + length);
                at += length;
            }
        }
    }
}
