package io.mobula.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.net.URL;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The class path of this module's tests has all that {@code mobula-runtime} brings to a program. */
class ProgramArtifactTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.mobula.sim.SimWorld",
                "io.mobula.control.ControlPlane",
                "io.mobula.cli.Main",
                "io.mobula.node.NodeDaemon",
                "org.apache.pekko.actor.ActorSystem",
                "org.apache.ratis.protocol.RaftGroup",
                "scala.Option",
                "picocli.CommandLine",
                "org.bouncycastle.asn1.ASN1Object"
            })
    void bringsNeitherTheSimulatorNorTheControlPlaneNorTheCommands(String name) {
        assertNull(find(name));
    }

    @Test
    void bringsTheDriver() {
        assertNotNull(find("io.mobula.driver.ClusterDriver"));
    }

    @ParameterizedTest
    @EnumSource(ConnectOptions.Mode.class)
    void runsATaskEmbedded(ConnectOptions.Mode mode, @TempDir Path folder) {
        var options = new ConnectOptions(Optional.empty(), Optional.empty(), Optional.of(folder), mode);
        try (Mobula mobula = Mobula.connect(options)) {
            assertEquals(42, mobula.submit(() -> 6 * 7).get());
        }
    }

    private static URL find(String name) {
        return ProgramArtifactTest.class.getResource("/" + name.replace('.', '/') + ".class");
    }
}
