package io.mobula.controlapi.access;

import static io.mobula.run.log.Digests.hmac;

import io.mobula.code.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Random secrets, hashes and signatures, all as hexadecimal text. */
final class Digests {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int SECRET_BYTES = 32;

    private Digests() {}

    static String newSecret() {
        byte[] bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** SHA-256. A random secret cannot be guessed, so it needs neither salt nor a slow hash. */
    static String hash(String secret) {
        return Sha256.of(bytes(secret));
    }

    static String sign(String key, String message) {
        return HexFormat.of().formatHex(hmac(bytes(key), bytes(message)));
    }

    /** Compares in a time that does not depend on the secret. */
    static boolean same(String given, String secret) {
        return MessageDigest.isEqual(bytes(given), bytes(secret));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
