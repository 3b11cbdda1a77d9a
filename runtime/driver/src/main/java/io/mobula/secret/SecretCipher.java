package io.mobula.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.call.Token;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts secrets with AES-256-GCM, under a key that is derived from a token with HMAC-SHA256.
 *
 * <p>The stored form begins with a plain head: the format (1 byte), the key's id (8), the time of the change in
 * milliseconds (8) and a random nonce (12). The encrypted value and its tag follow. The tag also covers the head and the
 * secret's name, so a value cannot be moved to another name.
 *
 * <p>The form is fixed. A further fact about a
 * secret is a record in the secret's stream (ADR 97).
 */
final class SecretCipher {
    private static final byte FORMAT = 1;
    private static final int KEY_ID_AT = 1;
    private static final int TIME_AT = 9;
    private static final int NONCE_AT = 17;
    private static final int HEAD_BYTES = 29;
    private static final int TAG_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SecretKeySpec key;
    private final long keyId;

    SecretCipher(Token token) {
        key = new SecretKeySpec(token.authenticate("mobula secrets: key".getBytes(UTF_8)), "AES");
        keyId = ByteBuffer.wrap(token.authenticate("mobula secrets: key id".getBytes(UTF_8)))
                .getLong();
    }

    byte[] encrypt(String name, String value, Instant changed) {
        byte[] nonce = new byte[HEAD_BYTES - NONCE_AT];
        RANDOM.nextBytes(nonce);
        byte[] plain = value.getBytes(UTF_8);
        ByteBuffer stored = ByteBuffer.allocate(HEAD_BYTES + plain.length + TAG_BYTES)
                .put(FORMAT)
                .putLong(keyId)
                .putLong(changed.toEpochMilli())
                .put(nonce);
        try {
            return stored.put(cipher(Cipher.ENCRYPT_MODE, name, stored.array()).doFinal(plain))
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    /** The value; empty if the bytes were encrypted with another key or for another name, or were changed. */
    Optional<String> decrypt(String name, byte[] stored) {
        if (!hasEncrypted(stored)) return Optional.empty();
        try {
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, name, stored);
            return Optional.of(new String(cipher.doFinal(stored, HEAD_BYTES, stored.length - HEAD_BYTES), UTF_8));
        } catch (AEADBadTagException changed) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    /** Whether the head names this key. */
    boolean hasEncrypted(byte[] stored) {
        return isComplete(stored) && ByteBuffer.wrap(stored).getLong(KEY_ID_AT) == keyId;
    }

    static Instant changed(byte[] stored) {
        return isComplete(stored) ? Instant.ofEpochMilli(ByteBuffer.wrap(stored).getLong(TIME_AT)) : Instant.EPOCH;
    }

    private static boolean isComplete(byte[] stored) {
        return stored.length >= HEAD_BYTES + TAG_BYTES && stored[0] == FORMAT;
    }

    private Cipher cipher(int mode, String name, byte[] stored) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, stored, NONCE_AT, HEAD_BYTES - NONCE_AT));
        cipher.updateAAD(stored, 0, HEAD_BYTES);
        cipher.updateAAD(name.getBytes(UTF_8));
        return cipher;
    }
}
