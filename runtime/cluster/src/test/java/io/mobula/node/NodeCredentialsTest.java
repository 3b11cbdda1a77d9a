package io.mobula.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.config.TlsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCredentialsTest {
    private static final String TOKEN = "the-token-of-the-cluster";

    @Test
    void anExecutorInheritsNoCopyOfTheToken() {
        var variables = new HashMap<>(Map.of("MOBULA_TOKEN", TOKEN, "HEADER", "Bearer " + TOKEN, "PATH", "/bin"));
        NodeCredentials.removeFrom(variables);
        assertEquals(Map.of("PATH", "/bin"), variables);
    }

    @Test
    void theMaskCoversTheTokenAndThePrivateKeys(@TempDir Path folder) throws IOException {
        String pem = "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n";
        Path key = Files.writeString(folder.resolve("a.key"), pem.formatted("Node".repeat(16)));
        Path caKey = Files.writeString(folder.resolve("ca.key"), pem.formatted("Root".repeat(16)));
        var tls = new TlsConfig(
                true, true, Optional.of(new TlsConfig.Files(folder.resolve("ca.crt"), folder.resolve("a.crt"), key)));

        assertEquals(
                pem.formatted("***").repeat(2) + "***",
                NodeCredentials.mask(TOKEN, tls).apply(Files.readString(key) + Files.readString(caKey) + TOKEN));
    }
}
