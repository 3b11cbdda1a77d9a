package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.SecretMask;
import io.mobula.run.log.ShortText;
import io.mobula.workflow.io.Spool;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Bytes of any size that pass between steps, such as the output of a {@link Command} or the body of an {@link HttpCall}.
 *
 * {@snippet :
 * var dump = w.task("dump", Command.of("pg_dump", "shop"));
 * w.task("load", () -> Command.of("psql", "-f", "dump.sql").file("dump.sql", dump.get().output()).call());
 * }
 *
 * <p>Cost: more than 1 MiB stay in a file, and take no heap unless you call {@link #bytes} or {@link #text}. Thread
 * safety: immutable.
 *
 * @param memory the bytes, which must not change
 */
public record Content(MemorySegment memory) {

    private static final int PIECE_BYTES = 1 << 16;
    private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;
    private static final String PASS_AS_FILE =
            "Pass it on as a file: with \"write\" in a workflow file, or with Command.file(name, content)";

    public Content {
        memory = memory.asReadOnly();
    }

    public static Content of(byte[] bytes) {
        return new Content(MemorySegment.ofArray(bytes.clone()));
    }

    /** The text in UTF-8. Throws {@link IllegalArgumentException} if it has half of a surrogate pair. */
    public static Content of(String text) {
        return of(text, UTF_8);
    }

    static Content of(String text, Charset charset) {
        try {
            ByteBuffer bytes = charset.newEncoder().encode(CharBuffer.wrap(text));
            return new Content(MemorySegment.ofBuffer(bytes));
        } catch (CharacterCodingException unfit) {
            throw new IllegalArgumentException(
                    "The text has a character that " + charset + " cannot hold. Remove it, or pass bytes", unfit);
        }
    }

    /** A copy of the file as it is now. */
    public static Content of(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            return Spool.read(bytes, "The file " + file.getFileName());
        }
    }

    public long sizeBytes() {
        return memory.byteSize();
    }

    /** Reads the bytes from their beginning. The stream need not be closed. */
    public InputStream open() {
        return new InputStream() {
            private long position;

            @Override
            public int read() {
                return position == sizeBytes() ? -1 : Byte.toUnsignedInt(memory.get(ValueLayout.JAVA_BYTE, position++));
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                Objects.checkFromIndexSize(offset, length, into.length);
                int count = Math.min(length, available());
                MemorySegment.copy(memory, ValueLayout.JAVA_BYTE, position, into, offset, count);
                position += count;
                return count == 0 && length > 0 ? -1 : count;
            }

            @Override
            public int available() {
                return (int) Math.min(Integer.MAX_VALUE, sizeBytes() - position);
            }
        };
    }

    /** Writes the bytes to a file, and replaces an earlier one. */
    public void copyTo(Path file) throws IOException {
        try (InputStream in = open();
                OutputStream out = Files.newOutputStream(file)) {
            byte[] piece = new byte[PIECE_BYTES];
            for (int count = in.read(piece); count > 0; count = in.read(piece)) out.write(piece, 0, count);
        }
    }

    /** A copy on the heap. Throws {@link IllegalStateException} if it would take more than half of the heap. */
    public byte[] bytes() {
        checkFits(2, "an array");
        return memory.toArray(ValueLayout.JAVA_BYTE);
    }

    /**
     * The bytes as UTF-8. Throws {@link IllegalStateException} if they are not valid text, or take more than a quarter of
     * the heap.
     */
    public String text() {
        return text(UTF_8);
    }

    /** Like {@link #text()}, in another encoding. */
    public String text(Charset charset) {
        checkFits(4, "a text");
        if (isText(charset)) return new String(bytes(), charset);
        throw new IllegalStateException("The data (" + this + ") is not text in " + charset + ". " + PASS_AS_FILE);
    }

    /** Whether all bytes are valid text in this encoding. */
    public boolean isText(Charset charset) {
        try (var text = new InputStreamReader(open(), charset.newDecoder())) {
            text.transferTo(Writer.nullWriter());
            return true;
        } catch (CharacterCodingException binary) {
            return false;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Whether the size is at most 1 MiB, up to which results are kept on the heap. */
    public boolean isSmall() {
        return sizeBytes() <= Spool.MAX_HEAP_BYTES;
    }

    /** The first characters for a message, without secrets. */
    String beginning(Charset charset, int maxChars) {
        byte[] first =
                memory.asSlice(0, Math.min(sizeBytes(), Spool.MAX_HEAP_BYTES)).toArray(ValueLayout.JAVA_BYTE);
        String text = SecretMask.ofProcess().apply(new String(first, charset));
        return ShortText.of(text, maxChars);
    }

    private void checkFits(int heapDivisor, String form) {
        long maxBytes = Math.min(MAX_ARRAY_BYTES, Runtime.getRuntime().maxMemory() / heapDivisor);
        if (sizeBytes() > maxBytes)
            throw new IllegalStateException(String.format(
                    Locale.ROOT,
                    "The data (%s) is too large for %s, which may have %,d bytes with the heap of this process. %s",
                    this,
                    form,
                    maxBytes,
                    PASS_AS_FILE));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Content that && memory.mismatch(that.memory) < 0;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(sizeBytes());
    }

    /** The size, as in {@code 1,024 bytes}. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,d bytes", sizeBytes());
    }
}
