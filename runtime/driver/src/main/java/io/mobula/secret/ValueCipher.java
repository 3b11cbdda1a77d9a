package io.mobula.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.call.Token;
import io.mobula.code.Blob;
import io.mobula.code.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.CipherOutputStream;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts saved values with AES-256-CTR and a synthetic IV: the HMAC of the plain bytes' hash. So equal values give
 * equal bytes, as the cache and the store of files need, and the IV proves that decrypted bytes are unchanged.
 */
final class ValueCipher {
    private static final int IV_BYTES = 16;

    private final String keyText;
    private final Token key;

    /** @param keyText the result of {@link #keyText} */
    ValueCipher(String keyText) {
        this.keyText = keyText;
        this.key = Token.of(keyText);
    }

    static ValueCipher of(Token token) {
        return new ValueCipher(HexFormat.of().formatHex(token.authenticate("mobula values".getBytes(UTF_8))));
    }

    /** The key in a form that can be stored. It does not reveal the token. */
    String keyText() {
        return keyText;
    }

    long keyId() {
        return ByteBuffer.wrap(derive("key id")).getLong();
    }

    /** The IV, followed by the encrypted bytes. */
    byte[] encrypt(byte[] plain) {
        byte[] iv = iv(Sha256.of(plain));
        return ByteBuffer.allocate(IV_BYTES + plain.length)
                .put(iv)
                .put(cipher(iv).update(plain))
                .array();
    }

    /** Empty if the bytes were changed, or are of another key. */
    Optional<byte[]> decrypt(byte[] stored) {
        if (stored.length <= IV_BYTES) return Optional.empty();
        byte[] iv = Arrays.copyOf(stored, IV_BYTES);
        byte[] plain = cipher(iv).update(stored, IV_BYTES, stored.length - IV_BYTES);
        return MessageDigest.isEqual(iv, iv(Sha256.of(plain))) ? Optional.of(plain) : Optional.empty();
    }

    /** Encrypts or decrypts a file, which is the same operation. The caller verifies the encrypted file by its hash. */
    void convert(String plainSha256, Blob from, OutputStream to) throws IOException {
        from.copyTo(new CipherOutputStream(to, cipher(iv(plainSha256)))); // CTR holds no bytes back
    }

    private byte[] iv(String plainSha256) {
        return Arrays.copyOf(derive("iv " + plainSha256), IV_BYTES);
    }

    private byte[] derive(String purpose) {
        return key.authenticate(purpose.getBytes(UTF_8));
    }

    private Cipher cipher(byte[] iv) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(derive("key"), "AES"), new IvParameterSpec(iv));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-CTR", e);
        }
    }
}
