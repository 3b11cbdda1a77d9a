package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cluster.LocalCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract on two node processes with TLS, which start an executor for each job. */
class MobulaContractProcessIT extends MobulaContract {
    static final List<String> SETTINGS = List.of(
            "api.port=off",
            "executor.heap=256 MiB",
            "store.memory=512 MiB",
            "control.node-timeout=20s",
            "placement.infeasible-grace=200 ms");

    private ClusterFolder place;
    private LocalCluster cluster;

    @Override
    void startCluster() throws Exception {
        place = new ClusterFolder(Files.createTempDirectory("mobula-contract"));
        var settings = new ArrayList<>(SETTINGS);
        settings.addAll(List.of("tls.mode=on", "node.unix-socket=off")); // Such a socket has no TLS.
        cluster = LocalCluster.start(place, 2, 1, settings);
    }

    @Override
    void stopCluster() throws IOException {
        cluster.close();
    }

    @Override
    ConnectOptions options() {
        return cluster.options();
    }

    /** The cluster's folder has the token and the certificate of the authority. */
    @Override
    public Mobula another() {
        return Mobula.connect(options());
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
