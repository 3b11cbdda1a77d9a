package io.mobula.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.call.Token;
import io.mobula.code.Sha256;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenCertificateTest {
    private static Credentials of(String token, String host) {
        return TokenCertificate.credentials(Token.of(token)::authenticate, host);
    }

    @Test
    void nodesTrustEachOtherOnlyWithTheSameToken() {
        Credentials node = of("one", "127.0.0.1");

        assertEquals(Optional.empty(), node.verify(of("one", "127.0.0.2").authorities()));
        assertTrue(node.verify(of("two", "127.0.0.1").authorities()).isPresent());
    }

    @Test
    void theCertificateCoversTheNodesHost() {
        for (String host : List.of("127.0.0.1", "::1", "[::1]", "localhost"))
            assertTrue(of("one", host).own().orElseThrow().certificate().covers(host), host);
    }

    /** Nodes may run on different JDKs. */
    @Test
    void theKeyOfATokenNeverChanges() {
        byte[] key =
                of("one", "localhost").authorities().getFirst().getPublicKey().getEncoded();

        assertEquals("775a8995e31dcdb078b6fc7d18fa804b2130e2b62f36f5b010b4dd034335d9ae", Sha256.of(key));
    }
}
