package io.mobula.cli.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.text.Console;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.Inventory;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class HostsRequestTest {
    private static final Inventory.Host LEFT = new Inventory.Host("left", "ada@left", "fd00::1");
    private static final Inventory ONE =
            new Inventory(List.of(LEFT), List.of("left"), new Inventory.Ports(7500, 7401, 7402));

    @TempDir
    private Path dir;

    private ClusterFolder folder;

    @BeforeEach
    void createCluster() {
        folder = new ClusterFolder(dir.resolve("laptop"));
        folder.initialiseIfNew();
    }

    @Test
    void refusesNamesThatSshOrAShellCouldInterpret() {
        for (String hosts : List.of(
                "-oProxyCommand=x", "-a@b", "a@-b", "a;b", "$(a)", "a b", "a\nb", "..", "a:22", "a=-b", "a,", ",", ""))
            assertRefused("is not a host", () -> HostEntry.parseAll(hosts));
        assertRefused("names a twice", () -> HostEntry.parseAll("a,ada@a"));
    }

    @Test
    void theFirstThreeHostsBecomeControlNodes() {
        assertEquals(List.of("a"), inventory(request("a,b")).control());
        assertEquals(List.of("d", "c", "b"), inventory(request("d,ada@c,b,a")).control());
        var tooMany = new HostsRequest(
                folder, HostEntry.parseAll("a,b"), OptionalInt.of(3), OptionalDouble.empty(), List.of());
        assertRefused("not possible with 2 hosts", () -> inventory(tooMany));
        ONE.write(folder);
        assertRefused("has 1 control node, not 3", () -> inventory(tooMany));
    }

    @Test
    void aClusterKeepsItsHostsAndPorts() {
        ONE.write(folder);

        assertEquals(ONE, inventory(request("right")));
        assertEquals(
                HostEntry.parseAll("ada@left=fd00::1,right"),
                request("right,left").allHosts(ONE));
        assertRefused("here 7500", () -> inventory(request("right", "node.port=7400")));
        assertRefused(
                "both have the address", () -> ONE.with(List.of(new Inventory.Host("alias", "alias", LEFT.address()))));
    }

    @Test
    void refusesSettingsThatItWouldReplace() throws IOException {
        String conf = Files.readString(folder.conf());
        for (String setting : List.of("node.name=x", "node.host=x", "tls.mode=off", "node.port=0")) {
            assertRefused("cannot apply", () -> inventory(request("a", setting)));
            Files.writeString(folder.conf(), conf + "mobula." + setting);
            assertRefused("cannot apply", () -> inventory(request("a")));
            Files.writeString(folder.conf(), conf);
        }
    }

    @Test
    void movesAStoppedLocalClusterAsideAndRefusesOneInSlurm() throws IOException {
        var printed = new StringWriter();
        Console console = Console.plain(printed, printed);
        UUID id = folder.clusterId();
        Files.writeString(folder.dir().resolve("size"), "3");
        Path ofEmbedded = Files.writeString(folder.dir().resolve("secrets.key"), "");

        HostsUp.makeRoom(folder, console);

        var aside = new ClusterFolder(folder.dir().resolve("local-1"));
        assertEquals(id, aside.clusterId());
        assertTrue(printed.toString().contains(aside.dir().toString()));
        assertTrue(Files.exists(ofEmbedded));
        assertFalse(folder.isInitialised());
        Files.createDirectory(folder.slurmClaims());
        assertRefused("a folder of their own", () -> HostsUp.makeRoom(folder, console));
    }

    @Test
    void aNodeReadsItsSettingsAsTheyWereGiven() throws IOException {
        HostSettings settings = request("left", "traces.service-name=\"${HOME}\" # \\", "mobula.node.flags=[\"-Da=b\"]")
                .settings();
        settings.certify(ONE);
        Map<String, String> files = settings.files(ONE, LEFT);
        Files.createDirectory(dir.resolve("tls"));
        for (var file : files.entrySet()) Files.writeString(dir.resolve(file.getKey()), file.getValue());

        MobulaConfig node = MobulaConfig.load(ConfigSources.none().withFile(dir.resolve("node.conf")));

        assertEquals(settings.onHost().monitoring(), node.monitoring());
        assertEquals(List.of("-Da=b"), node.node().flags());
        assertEquals("[fd00::1]:7500", node.node().address());
        assertEquals(dir.resolve("data"), node.node().dataDir());
        assertFalse(files.containsKey("tls/ca.key"));
        settings.certify(ONE);
        assertEquals(files, settings.files(ONE, LEFT));
    }

    private HostsRequest request(String hosts, String... overrides) {
        return new HostsRequest(
                folder, HostEntry.parseAll(hosts), OptionalInt.empty(), OptionalDouble.empty(), List.of(overrides));
    }

    private static Inventory inventory(HostsRequest request) {
        return request.inventory(request.settings());
    }

    private static void assertRefused(String expected, Executable action) {
        String message = assertThrows(CommandFailed.class, action).getMessage();
        assertTrue(message.contains(expected), message);
    }
}
