package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract on connections with TLS. */
class MobulaContractProcessIT extends MobulaContractOnNodes {
    MobulaContractProcessIT() {
        super("tls.mode=on", "node.unix-socket=off"); // Such a socket has no TLS.
    }

    @Test
    void nodesAcceptOnlyTlsAndExecutorsHaveNoUnixSocket() throws IOException {
        for (var node : mobula().cluster().nodes()) {
            var withoutAuthority = ConnectOptions.to(node.address())
                    .withToken(Files.readString(place.token()).strip())
                    .withDirectory(folder());
            var refusal = assertThrows(ConnectionException.class, () -> Mobula.connect(withoutAuthority));
            assertEquals(ErrorCode.TLS_REFUSED, refusal.code(), refusal.getMessage());
            assertEquals(1, mobula().task().onNode(node.name()).submit(() -> 1).get());
        }
        assertEquals(List.of(), sockets(place.nodes().toFile()).toList());
    }

    /** Unlike {@link Files#walk}, this tolerates that the folder of an ended executor disappears. */
    private static Stream<File> sockets(File file) {
        if (file.getName().endsWith(".sock")) return Stream.of(file);
        return Stream.ofNullable(file.listFiles()).flatMap(Stream::of).flatMap(MobulaContractProcessIT::sockets);
    }
}
