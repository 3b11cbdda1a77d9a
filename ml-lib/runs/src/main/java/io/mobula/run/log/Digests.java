package io.mobula.run.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** SHA-256 and its HMAC, which every JDK has. */
public final class Digests {
    /** A prototype to clone, because a lookup of the provider takes longer than hashing a key. */
    private static final MessageDigest UNUSED = newSha256();

    private Digests() {}

    public static byte[] sha256(byte[] data) {
        try {
            return ((MessageDigest) UNUSED.clone()).digest(data);
        } catch (CloneNotSupportedException otherProvider) {
            return newSha256().digest(data);
        }
    }

    /** The first 16 hexadecimal digits of the SHA-256 hash. They are stored, for example as versions of assets. */
    public static String shortHex(byte[] data) {
        return HexFormat.of().formatHex(sha256(data), 0, Long.BYTES);
    }

    /** The SHA-256 of a file of any size. */
    public static String sha256Hex(Path file) throws IOException {
        MessageDigest digest = newSha256();
        Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return hex(digest.digest());
    }

    public static MessageDigest newSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    public static byte[] hmac(byte[] key, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            for (byte[] part : parts) mac.update(part);
            return mac.doFinal();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    public static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
