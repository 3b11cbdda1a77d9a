package io.mobula.code;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the names of blobs: SHA-256 in lower-case hex. */
public final class Sha256 {
    private static final int BUFFER_BYTES = 1 << 18;
    private static final int NAME_LENGTH = 64;

    /** Created at first use, because an embedded session hashes nothing. */
    private static final class Known {
        static final FileFacts HASHES = FileFacts.ofThisUser("hashes", Sha256::isName);
    }

    /** About 200,000 files. Only a process that hashes data reads them. */
    private static final class KnownData {
        static final FileFacts HASHES = FileFacts.ofThisUser("data-hashes", Sha256::isName, 32 << 20);
    }

    /** Created at first use too. Copying it is much faster than asking the security providers. */
    private static final class Unused {
        static final MessageDigest DIGEST = fromProviders();
    }

    private Sha256() {}

    public static boolean isName(String text) {
        if (text.length() != NAME_LENGTH) return false;
        for (int i = 0; i < NAME_LENGTH; i++) {
            char digit = text.charAt(i);
            if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) return false;
        }
        return true;
    }

    public static String of(byte[] bytes) {
        return name(digest().digest.digest(bytes));
    }

    /** The file's hash. Computed only if the file has changed since this user's programs last hashed it. */
    public static String of(Path file) throws IOException {
        return Known.HASHES.of(file, Sha256::ofContent);
    }

    /** Like {@link #of(Path)}, for files of which a user may have very many. */
    public static String ofData(Path file) throws IOException {
        return KnownData.HASHES.of(file, Sha256::ofContent);
    }

    /** The hash of the file's present content, always computed. */
    static String ofContent(Path file) throws IOException {
        Digest digest = digest();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            while (channel.read(buffer) >= 0) {
                digest.update(buffer.array(), 0, buffer.position());
                buffer.clear();
            }
        }
        return digest.name();
    }

    /** The hash of all bytes of the blob. */
    public static String of(Blob blob) throws IOException {
        Digest digest = digest();
        byte[] part = new byte[(int) Math.min(BUFFER_BYTES, blob.sizeBytes())];
        for (long at = 0; at < blob.sizeBytes(); at += part.length) {
            int length = (int) Math.min(part.length, blob.sizeBytes() - at);
            blob.read(at, ByteBuffer.wrap(part, 0, length));
            digest.update(part, 0, length);
        }
        return digest.name();
    }

    /** Starts a hash. */
    static Digest digest() {
        return new Digest(algorithm());
    }

    public static MessageDigest algorithm() {
        try {
            return (MessageDigest) Unused.DIGEST.clone();
        } catch (CloneNotSupportedException otherProvider) {
            return fromProviders();
        }
    }

    private static MessageDigest fromProviders() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError("every Java platform has SHA-256", impossible);
        }
    }

    private static String name(byte[] digest) {
        return HexFormat.of().formatHex(digest);
    }

    record Digest(MessageDigest digest) {
        void update(byte[] bytes, int offset, int length) {
            digest.update(bytes, offset, length);
        }

        /** Completes the hash. */
        String name() {
            return Sha256.name(digest.digest());
        }
    }
}
