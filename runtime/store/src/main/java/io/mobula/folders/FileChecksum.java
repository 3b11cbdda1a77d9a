package io.mobula.folders;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Shows whether a file has changed between its hashing and its transfer. Two CRCs give 64 bits, and take a small part of
 * the time of SHA-256. One thread at a time may use it.
 */
final class FileChecksum {
    private final CRC32 first = new CRC32();
    private final CRC32C second = new CRC32C();

    void update(byte[] bytes, int offset, int length) {
        first.update(bytes, offset, length);
        second.update(bytes, offset, length);
    }

    long value() {
        return first.getValue() << Integer.SIZE | second.getValue();
    }
}
