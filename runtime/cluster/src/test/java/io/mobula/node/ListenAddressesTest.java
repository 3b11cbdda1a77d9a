package io.mobula.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.call.BoundSockets;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenAddressesTest {
    @Test
    void nobodyCanTakeTheFreePortThatANodeHasChosen(@TempDir Path dir) throws IOException {
        var settings = List.of("node.host=127.0.0.1", "node.port=0", "node.data-dir=" + dir);
        var chosen = ListenAddresses.find(
                MobulaConfig.load(ConfigSources.none().withOverrides(settings)).node());
        try (var other = new ServerSocket()) {
            assertThrows(BindException.class, () -> other.bind(new InetSocketAddress(chosen.host(), chosen.port())));
        }
        try (BoundSockets sockets = chosen.sockets()) {
            assertEquals(chosen.port(), sockets.address().port());
            assertEquals(chosen.nearest(), sockets.unixAddress().orElseThrow());
        }
    }
}
