package io.mobula.controlapi;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.boot.EmbeddedServer;
import io.mobula.controlapi.access.Authenticator;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** The server inside an embedded program. */
public final class ProgramServer implements EmbeddedServer {
    @Override
    public Runnable serve(Mobula session, int port, Optional<String> adminToken) {
        ControlApi server = ControlApi.onLoopback(
                new EmbeddedBackend(session), adminToken.orElseGet(Authenticator::newToken), port, Optional.empty());
        // A warning, because programs log nothing less by default.
        LoggerFactory.getLogger(ProgramServer.class)
                .warn(
                        "The dashboard of this program is at {}",
                        new LoginLink(server.uri(), server.viewerCode())
                                .in(RunStorage.of(session).project())
                                .url());
        return server::close;
    }
}
