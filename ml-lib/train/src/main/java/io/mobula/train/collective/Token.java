package io.mobula.train.collective;

import io.mobula.run.log.Digests;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The secret that the ranks of one group share: 256 random bits, new for each group. A rank uses it to prove that it
 * belongs to the group, without sending it over the group's own connections.
 *
 * @param hex the bits as hexadecimal digits
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public record Token(String hex) {
    private static final int BYTES = 32;

    public static Token random() {
        var bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return new Token(HexFormat.of().formatHex(bytes));
    }

    /** Computes a proof that the sender knows the token. It is valid only for this statement. */
    byte[] proof(byte[] statement) {
        return Digests.hmac(HexFormat.of().parseHex(hex), statement);
    }

    /** Hides the secret, because tokens may be logged. */
    @Override
    public String toString() {
        return "Token[…]";
    }
}
