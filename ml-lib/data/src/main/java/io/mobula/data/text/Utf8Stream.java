package io.mobula.data.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;

/** Turns text of another encoding into UTF-8. Malformed input throws {@code CharacterCodingException}. */
final class Utf8Stream extends InputStream {
    private static final int BUFFER_CHARS = 1 << 14;

    private final Reader text;
    private final char[] chars = new char[BUFFER_CHARS + 1];
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    Utf8Stream(InputStream in, Charset charset) {
        text = new InputStreamReader(in, charset.newDecoder());
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(bytes.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (!fill()) return -1;
        int count = Math.min(length, bytes.remaining());
        bytes.get(target, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        if (bytes.hasRemaining()) return true;
        int count = text.read(chars, 0, BUFFER_CHARS);
        if (count <= 0) return false;
        if (Character.isHighSurrogate(chars[count - 1])) chars[count++] = (char) text.read();
        bytes = UTF_8.newEncoder().encode(CharBuffer.wrap(chars, 0, count));
        return true;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
