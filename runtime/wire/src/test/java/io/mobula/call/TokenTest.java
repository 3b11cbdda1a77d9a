package io.mobula.call;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class TokenTest {
    /** The keys of stored secrets are such codes. */
    @Test
    void itsCodesAreThoseOfTheJdksHmacForEveryLength() throws GeneralSecurityException {
        for (int length = 0; length <= 130; length++) {
            String secret = "k".repeat(length);
            byte[] message = "\u00e4".repeat(length).getBytes(UTF_8);
            Mac reference = Mac.getInstance("HmacSHA256");
            reference.init(new SecretKeySpec(length == 0 ? new byte[1] : secret.getBytes(UTF_8), "HmacSHA256"));

            assertArrayEquals(reference.doFinal(message), Token.of(secret).authenticate(message));
        }
    }
}
