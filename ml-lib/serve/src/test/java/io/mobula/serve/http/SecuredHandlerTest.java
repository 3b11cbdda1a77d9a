package io.mobula.serve.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class SecuredHandlerTest {
    @TempDir
    private Path folder;

    private String shell(String line) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", line + " </dev/null 2>/dev/null")
                .directory(folder.toFile())
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    private String certificate(String keyKind, String name) throws IOException {
        return shell("openssl req -x509 -nodes -days 2 -keyout key -newkey " + keyKind + " -subj /CN=" + name)
                + shell("cat key");
    }

    @Test
    void newConnectionsGetARenewedCertificateUnlessItIsBroken() throws IOException {
        assumeTrue(shell("openssl version").startsWith("OpenSSL"));
        var secret = new AtomicReference<>(certificate("rsa:2048", "first"));
        var handler = new SecuredHandler((_, _) -> {}, List.of(), Optional.of(secret::get));
        try (var listener = HttpListener.open(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), HttpLimits.defaults(), handler)) {
            String client = "openssl s_client -connect 127.0.0.1:" + listener.port();
            secret.set("broken");
            handler.renew();
            assertTrue(shell(client).matches("(?s).*subject=CN ?= ?first.*"));
            secret.set(certificate("ed25519", "second"));
            handler.renew();
            assertTrue(shell(client).matches("(?s).*subject=CN ?= ?second.*"));
        }
    }
}
