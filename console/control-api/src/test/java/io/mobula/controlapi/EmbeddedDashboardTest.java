package io.mobula.controlapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.controlapi.ApiFixture.Client;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class EmbeddedDashboardTest {
    @Test
    void aProgramServesWhenAskedEvenIfItsPortIsTaken(@TempDir Path folder) throws IOException {
        var logger = (Logger) LoggerFactory.getLogger(ProgramServer.class);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        ConnectOptions options = ConnectOptions.embedded().withDirectory(folder).withToken("mine");
        try (var taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                var _ = withDashboard(options, taken.getLocalPort())) {
            var link = URI.create((String) log.list.getFirst().getArgumentArray()[0]);
            var address = URI.create("http://" + link.getAuthority());
            var client = new Client(address, Map.of("Authorization", "Bearer mine"));

            assertNotEquals(taken.getLocalPort(), address.getPort());
            assertEquals("admin", client.get("/api/v1/session").ok().get("role").asString());

            var stranger = new Client(address, Map.of());
            assertEquals("401 TOKEN_NEEDED", stranger.get("/api/v1/runs").problem());
            for (int browser = 0; browser < 2; browser++) {
                var login = stranger.post(
                        "/api/v1/session", Map.of("code", link.getFragment().substring("login=".length())));
                String cookie = login.header("Set-Cookie").orElseThrow().replaceFirst(";.*", "");
                assertEquals("viewer", login.ok().get("role").asString());
                assertEquals(
                        200, stranger.with("Cookie", cookie).get("/api/v1/runs").status());
            }
        } finally {
            logger.detachAppender(log);
        }
    }

    private static Mobula withDashboard(ConnectOptions options, int port) {
        System.setProperty("mobula.dashboard.port", Integer.toString(port));
        try {
            return Mobula.connect(options);
        } finally {
            System.clearProperty("mobula.dashboard.port");
        }
    }
}
