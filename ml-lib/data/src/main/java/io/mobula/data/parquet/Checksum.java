package io.mobula.data.parquet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A checksum in the footer of each Parquet file that a table writes, because DuckDB reads a flipped byte silently.
 *
 * <p>The metadata {@code mobula.crc32c} has 24 hexadecimal digits: the size of the file, and the CRC-32C of all bytes
 * but these digits. Other programs copy the metadata when they write the rows again. The size tells such a file apart.
 */
final class Checksum {
    private static final String KEY = "mobula.crc32c";
    private static final int DIGITS = 24;
    private static final int SIZE_DIGITS = 16;
    /** In the footer, a value follows its key after the header of its field and its length. */
    private static final String PREFIX = KEY + (char) 0x18 + (char) DIGITS;

    private static final int BUFFER_BYTES = 1 << 18;

    /** The option of {@code COPY} that reserves the place. */
    static final String OPTION = "KV_METADATA {'" + KEY + "': '" + "0".repeat(DIGITS) + "'}";

    private record Stored(long position, String digits) {}

    private Checksum() {}

    static void fill(Path path) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            Optional<Stored> place = find(file);
            if (place.isEmpty()) return; // a footer with tens of thousands of columns
            String digits = compute(file, place.get().position());
            file.seek(place.get().position());
            file.write(digits.getBytes(ISO_8859_1));
        }
    }

    static void verify(Path path, String name) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "r")) {
            Stored stored = find(file).orElse(null);
            if (stored == null
                    || !stored.digits().regionMatches(0, HexFormat.of().toHexDigits(file.length()), 0, SIZE_DIGITS))
                return;
            if (!stored.digits().equals(compute(file, stored.position()))) {
                throw Footer.unreadable(name, "its content does not match the checksum that was written with it", null);
            }
        }
    }

    private static Optional<Stored> find(RandomAccessFile file) throws IOException {
        byte[] end = new byte[(int) Math.min(BUFFER_BYTES, file.length())];
        long start = file.length() - end.length;
        file.seek(start);
        file.readFully(end);
        String text = new String(end, ISO_8859_1);
        int at = text.lastIndexOf(PREFIX, text.length() - PREFIX.length() - DIGITS);
        if (at < 0) return Optional.empty();
        at += PREFIX.length();
        return Optional.of(new Stored(start + at, text.substring(at, at + DIGITS)));
    }

    private static String compute(RandomAccessFile file, long position) throws IOException {
        var crc = new CRC32C();
        update(crc, file, 0, position);
        update(crc, file, position + DIGITS, file.length());
        return HexFormat.of().toHexDigits(file.length()) + HexFormat.of().toHexDigits((int) crc.getValue());
    }

    private static void update(CRC32C crc, RandomAccessFile file, long from, long to) throws IOException {
        byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, to - from)];
        file.seek(from);
        for (long left = to - from; left > 0; left -= buffer.length) {
            int count = (int) Math.min(buffer.length, left);
            file.readFully(buffer, 0, count);
            crc.update(buffer, 0, count);
        }
    }
}
