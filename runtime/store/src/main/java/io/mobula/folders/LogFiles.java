package io.mobula.folders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.mobula.code.Blob;
import io.mobula.code.Sha256;
import io.mobula.folders.proto.FileEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes to a file to which other processes may append at the same moment. */
final class LogFiles {
    /** So much is appended by one system call, which no line of another process can split. */
    private static final int PIECE_BYTES = 8 << 20;

    private LogFiles() {}

    /** Whether the file begins with the bytes of that earlier entry. */
    static boolean continues(Path file, FileEntry before) throws IOException {
        long length = before.getSizeBytes();
        return Files.size(file) >= length
                && (length == 0 || Sha256.of(new Blob.InFile(file, length)).equals(before.getSha256()));
    }

    /** Appends the draft's bytes from this offset on. */
    static void append(Path log, Path draft, long offset) throws IOException {
        try (var from = FileChannel.open(draft);
                var end = FileChannel.open(log, APPEND)) {
            for (long at = offset; at < from.size(); at += PIECE_BYTES) writeAll(end, pieceAt(from, at));
        }
    }

    /** Puts the draft in the place of the log's first bytes. All later lines of the log then follow the draft. */
    static void update(Path log, long replacedBytes, Path draft) throws IOException {
        try (var from = FileChannel.open(draft);
                var end = FileChannel.open(log, CREATE, APPEND);
                var whole = FileChannel.open(log, READ, WRITE)) {
            for (long at = replacedBytes; at < from.size(); at += PIECE_BYTES)
                insert(pieceAt(from, at), at, end, whole);
            long differs = Files.mismatch(log, draft);
            for (long at = differs; differs >= 0 && at < replacedBytes; )
                at += from.transferTo(at, replacedBytes - at, whole.position(at));
        }
    }

    /** Only appending makes room safely. If other lines were faster, they then change places with the piece. */
    private static void insert(ByteBuffer piece, long offset, FileChannel end, FileChannel whole) throws IOException {
        writeAll(end, piece.duplicate());
        if (whole.size() == offset + piece.remaining()) return;
        ByteBuffer tail = read(whole, offset, Math.toIntExact(whole.size() - offset));
        int faster = textOf(tail).indexOf(textOf(piece));
        if (faster <= 0) return;
        writeAll(whole.position(offset), piece);
        writeAll(whole, tail.limit(faster));
    }

    private static String textOf(ByteBuffer bytes) {
        return ISO_8859_1.decode(bytes.duplicate()).toString();
    }

    private static ByteBuffer pieceAt(FileChannel file, long offset) throws IOException {
        return read(file, offset, (int) Math.min(PIECE_BYTES, file.size() - offset));
    }

    private static ByteBuffer read(FileChannel file, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        for (int last = 0; bytes.hasRemaining() && last >= 0; ) last = file.read(bytes, offset + bytes.position());
        return bytes.flip();
    }

    private static void writeAll(FileChannel file, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) file.write(bytes);
    }
}
