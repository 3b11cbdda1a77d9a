package io.mobula.secret;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.SecretMask;
import io.mobula.code.Blob;
import io.mobula.code.BlobFiles;
import io.mobula.code.Sha256;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.DurableValues;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The files of one saved value. It encrypts those that contain a secret, and presents them under the names and with the
 * bytes that they would have without encryption. Thread safety: any thread may load; one thread saves.
 */
final class SealedFiles implements DurableValues {
    private final DurableValues store;
    private final Supplier<ValueCipher> cipher;
    private final SecretMask mask;
    private final Map<String, String> storedNames;
    private final Set<String> secrets = new TreeSet<>();

    /**
     * @param mask the secrets to look for in the files that are saved
     * @param storedNames the hash of each encrypted file by the hash of its plain bytes; saving adds to it
     */
    SealedFiles(DurableValues store, Supplier<ValueCipher> cipher, SecretMask mask, Map<String, String> storedNames) {
        this.store = store;
        this.cipher = cipher;
        this.mask = mask;
        this.storedNames = storedNames;
    }

    /** The values of the secrets that were found in the saved files. */
    Set<String> secrets() {
        return secrets;
    }

    @Override
    public DurableValue save(Blob bytes) {
        try {
            Set<String> found = secretsIn(bytes);
            if (found.isEmpty()) return store.save(bytes);
            secrets.addAll(found);
            var plain = new DurableValue(Sha256.of(bytes), bytes.sizeBytes());
            storedNames.put(
                    plain.sha256(),
                    store.save(new Blob.InSegment(convert(plain, bytes))).sha256());
            return plain;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private Set<String> secretsIn(Blob bytes) throws IOException {
        var found = new TreeSet<String>();
        int pieceBytes = Blob.PIECE_BYTES + mask.longestFormBytes();
        byte[] piece = {};
        for (long at = 0; at < bytes.sizeBytes(); at += Blob.PIECE_BYTES) {
            int length = (int) Math.min(pieceBytes, bytes.sizeBytes() - at);
            if (piece.length != length) piece = new byte[length];
            bytes.read(at, ByteBuffer.wrap(piece));
            found.addAll(mask.valuesIn(piece));
        }
        return found;
    }

    @Override
    public void claim(DurableValue value) {
        store.claim(stored(value));
    }

    @Override
    public MemorySegment load(DurableValue value) {
        MemorySegment bytes = store.load(stored(value));
        return storedNames.containsKey(value.sha256()) ? convert(value, new Blob.InSegment(bytes)) : bytes;
    }

    @Override
    public boolean isOfOneValue() {
        return true;
    }

    private DurableValue stored(DurableValue plain) {
        return new DurableValue(storedNames.getOrDefault(plain.sha256(), plain.sha256()), plain.sizeBytes());
    }

    /** Converts into a temporary file, which loses its name when it is opened, so that no plain bytes are left behind. */
    private MemorySegment convert(DurableValue plain, Blob from) {
        try {
            Path file = Files.createTempFile("mobula-value-", BlobFiles.TEMPORARY);
            try (var channel = FileChannel.open(
                    file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
                cipher.get().convert(plain.sha256(), from, Channels.newOutputStream(channel));
                return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), Arena.ofAuto());
            }
        } catch (IOException failure) {
            throw new ObjectStoreFullException(
                    ErrorCode.DURABLE_STORE_FULL,
                    "An encrypted value of %,d bytes needs a temporary file in %s, which could not be written: %s. Free space there"
                            .formatted(plain.sizeBytes(), System.getProperty("java.io.tmpdir"), failure),
                    failure);
        }
    }
}
