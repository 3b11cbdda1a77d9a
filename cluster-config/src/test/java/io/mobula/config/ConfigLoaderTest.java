package io.mobula.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigLoaderTest {
    private static final long GIB = 1L << 30;
    private static final Machine MACHINE = new Machine(8, 16 * GIB, "box", Path.of("/home/u"), Path.of("/srv/mobula"));

    @TempDir
    private Path dir;

    @Test
    void defaultsAreCompleteAndDerivedFromTheMachine() {
        MobulaConfig config = ConfigLoader.load(ConfigSources.none(), MACHINE);

        assertEquals("box", config.node().name());
        assertEquals("127.0.0.1", config.node().host());
        assertEquals(8.0, config.node().cpus());
        assertEquals(8 * GIB, config.node().memoryBytes());
        assertEquals(Path.of("/home/u/.mobula/node"), config.node().dataDir());
        assertEquals(
                Optional.of(Path.of("/home/u/.mobula/node/node.sock")),
                config.node().unixSocket());
        assertEquals(4 * GIB, config.store().memoryBytes());
        assertEquals(64L << 20, config.call().windowBytes());
        assertEquals(64 << 20, config.call().maxFrameBytes());
        assertEquals(4 * GIB, config.code().capacityBytes());
        assertEquals(100 * 1024, config.store().inlineLimitBytes());
        assertEquals(Duration.ofSeconds(8), config.driver().grace());
        assertEquals(Duration.ofSeconds(3), config.placement().infeasibleGrace());
        assertEquals(Path.of("/home/u/.mobula/node/code"), config.code().cacheDir());
        assertTrue(config.control().controlNode());
        assertTrue(config.cluster().id().isEmpty());
    }

    @Test
    void laterSourcesWinOverEarlierOnes() throws IOException {
        Path file = file(
                "mobula { node.port = 1, call.window = 1 MiB, driver.grace = 1 s, placement.infeasible-grace = 1 s }");
        ConfigSources sources = new ConfigSources(
                Optional.of(file),
                List.of("placement.infeasible-grace=4 s"),
                Map.of("mobula.driver.grace", "3 s", "mobula.placement.infeasible-grace", "3 s"),
                Map.of("MOBULA_CALL_WINDOW", "2 MiB", "MOBULA_DRIVER_GRACE", "2 s", "MOBULA_ADDRESS", "elsewhere:1"));

        MobulaConfig config = ConfigLoader.load(sources, MACHINE);

        assertEquals(1, config.node().port());
        assertEquals(2L << 20, config.call().windowBytes());
        assertEquals(Duration.ofSeconds(3), config.driver().grace());
        assertEquals(Duration.ofSeconds(4), config.placement().infeasibleGrace());
    }

    @Test
    void theRangeOfPortsIsFixedOnlyBetweenMachines() {
        assertEquals(PortRange.ANY, load().node().portRange());
        assertEquals(
                new PortRange(17_400, 17_999),
                load("profile=lan", "tls.mode=off").node().portRange());
        assertEquals(
                new PortRange(2000, 2009),
                load("node.port-range=2000 - 2009").node().portRange());
        for (String wrong : List.of("2009-2000", "80-90", "2000", "2000-70000"))
            assertTrue(problems("node.port-range=" + wrong).getFirst().contains("FIRST-LAST"), wrong);
    }

    @Test
    void aProfileLiesBeneathTheFile() {
        MobulaConfig lan = load("profile=lan", "node.port=9000", "tls.mode=off");

        assertEquals("box", lan.node().host());
        assertEquals(9000, lan.node().port());
        assertEquals(7401, lan.control().pekkoPort());
        assertEquals(Duration.ofMillis(1500), lan.control().nodeTimeout());
    }

    @Test
    void theGraceOfDriversFollowsTheNodeTimeoutUnlessItIsSet() {
        assertEquals(Duration.ofSeconds(8), load().driver().grace());
        assertEquals(
                Duration.ofSeconds(8), load("control.node-timeout=1 s").driver().grace());
        assertEquals(
                Duration.ofSeconds(35),
                load("control.node-timeout=30 s").driver().grace());
        assertEquals(
                Duration.ofSeconds(4),
                load("control.node-timeout=30 s", "driver.grace=4 s").driver().grace());
    }

    @Test
    void aProfileThatDoesNotExistIsRefused() {
        assertEquals(
                List.of(
                        "--set profile=moon: profile is \"moon\", which is not a profile. Choose one of [laptop, lan]."),
                problems("profile=moon"));
    }

    @Test
    void everyProblemIsNamedWithFileLineAndRemedy() throws IOException {
        Path file = file("""
            mobula {
              node {
                prot = 7400
                cpus = many
              }
              call.window = 4
              driver.grace = 8 parsecs
            }
            node.port = 3
            """);

        ConfigInvalidException invalid = assertThrows(
                ConfigInvalidException.class,
                () -> ConfigLoader.load(ConfigSources.none().withFile(file), MACHINE));

        assertEquals(
                List.of(
                        file + ":9: node is outside of mobula { … }. Write mobula.node.",
                        file + ":3: node.prot is not a setting. Did you mean node.port?",
                        file
                                + ":4: node.cpus is \"many\", which has the wrong type. Write a number, from"
                                + " 0.01 to 4096.",
                        file + ":6: call.window is 4, which is out of range. Allowed is 1 MiB to 4 GiB.",
                        file
                                + ":7: driver.grace is \"8 parsecs\", which has the wrong type. Write a time"
                                + " such as 3 s, from 1 s to 60 minutes."),
                invalid.problems().stream().map(ConfigProblem::toString).toList());
        assertTrue(invalid.getMessage().startsWith("The configuration has 5 problems:"), invalid.getMessage());
        assertTrue(invalid.getMessage().endsWith("[CONFIG_INVALID]"), invalid.getMessage());
    }

    @Test
    void brokenSyntaxIsNamedWithItsLine() throws IOException {
        Path file = file("mobula {\n  node { port = = 3 }\n}\n");

        String message = assertThrows(
                        ConfigInvalidException.class,
                        () -> ConfigLoader.load(ConfigSources.none().withFile(file), MACHINE))
                .getMessage();

        assertTrue(message.contains(file + ":2: the file cannot be read:"), message);
    }

    @Test
    void aMissingFileIsNamed() {
        Path absent = dir.resolve("absent.conf");
        ConfigInvalidException invalid = assertThrows(
                ConfigInvalidException.class,
                () -> ConfigLoader.load(ConfigSources.none().withFile(absent), MACHINE));

        assertEquals(absent.toString(), invalid.problems().getFirst().where());
    }

    @Test
    void overridesAreNamedByTheirOption() {
        assertEquals(
                List.of(
                        "--set node.port: this option has no '='. Write --set key=value.",
                        "--set call.windw=3: call.windw is not a setting. Did you mean call.window?",
                        "--set node.port=70000: node.port is \"70000\", which is out of range. Allowed is 0 to 65535."),
                problems("node.port", "call.windw=3", "node.port=70000"));
    }

    @Test
    void aKeyUnlikeAllSettingsGetsNoSuggestion() {
        assertEquals(
                List.of("--set weather=fine: weather is not a setting. docs/configuration.md lists every setting."),
                problems("weather=fine"));
    }

    @Test
    void ownResourcesTakeAnyNameButNoNegativeAmount() {
        assertEquals(
                Map.of("gpu", 2.0, "a.b", 1.0),
                load("node.resources.gpu=2", "node.resources.\"a.b\"=1").node().resources());
        assertEquals(
                List.of(
                        "--set node.resources.gpu=-1: node.resources.gpu is \"-1\", which is out of range. Allowed is 0 to"
                                + " 1000000."),
                problems("node.resources.gpu=-1"));
        assertEquals(1, problems("node.resources.gpu.big=1").size());
    }

    @Test
    void labelsTakeAnyNameAndAValue() {
        assertEquals(
                Map.of("zone", "a", "a.b", "1"),
                load("node.labels.zone=a", "node.labels.\"a.b\"=1").node().labels());
        assertEquals(1, problems("node.labels.zone=\"a b\"").size());
        assertEquals(1, problems("node.labels.zone.inner=a").size());
    }

    @Test
    void relativePathsAreRelativeToWhatStatesThem() throws IOException {
        Path file = file("mobula.cluster.token-file = token");

        assertEquals(
                Optional.of(dir.resolve("token")),
                ConfigLoader.load(ConfigSources.none().withFile(file), MACHINE)
                        .cluster()
                        .tokenFile());
        assertEquals(
                Optional.of(Path.of("/srv/mobula/token")),
                load("cluster.token-file=token").cluster().tokenFile());
    }

    @Test
    void anIncludedFileKeepsItsOwnPlace() throws IOException {
        Path inner = Files.createDirectory(dir.resolve("nodes")).resolve("node-1.conf");
        Files.writeString(inner, "include \"../cluster.conf\"\nmobula.node.name = node-1\n");
        Files.writeString(dir.resolve("cluster.conf"), "mobula {\n  cluster.token-file = token\n}\n");

        MobulaConfig config = ConfigLoader.load(ConfigSources.none().withFile(inner), MACHINE);

        assertEquals(Optional.of(dir.resolve("token")), config.cluster().tokenFile());
        assertEquals("node-1", config.node().name());
    }

    @Test
    void controlNodesAreParsedAndThisNodeFindsItselfAmongThem() {
        String nodes = "control.nodes=[\"a@10.0.0.1:1:2\",\"b@h:3:4\",\"c@[fe80::1]:5:6\"]";

        MobulaConfig member = load("node.name=b", nodes);
        assertTrue(member.control().controlNode());
        assertEquals(
                new ControlPeer("c", "[fe80::1]", 5, 6),
                member.control().nodes().get(2));
        assertFalse(load("node.name=d", nodes).control().controlNode());
    }

    @Test
    void controlNodesThatCannotKeepALogAreRefused() {
        assertEquals(1, problems("control.nodes=[\"a@h:1:2\",\"b@h:3:4\"]").size());
        assertEquals(
                1,
                problems("control.nodes=[\"a@h:1:2\",\"a@h:3:4\",\"b@h:5:6\"]").size());
        assertEquals(1, problems("control.nodes=[\"a@h:1\"]").size());
        assertEquals(1, problems("control.nodes=[\"a@h:0:70000\"]").size());
        assertEquals(1, problems("control.nodes=7").size());
    }

    @Test
    void sizesThatContradictEachOtherAreRefusedOnce() {
        assertEquals(1, problems("call.max-frame=64 KiB").size());
        assertEquals(1, problems("call.max-frame=1 KiB").size());
    }

    @Test
    void aSocketPathTooLongForTheSystemIsLeftOutOrRefused() {
        String deep = "/" + "d".repeat(100);
        assertTrue(load("node.data-dir=" + deep).node().unixSocket().isEmpty());
        assertTrue(load("node.unix-socket=off").node().unixSocket().isEmpty());
        assertEquals(1, problems("node.unix-socket=" + deep + "/s").size());
    }

    @Test
    void modesAndNamesOutsideTheAllowedAreRefused() {
        assertEquals(load().executor(), load("executor.mode=per-job").executor());
        String shared = problems("executor.mode=shared").toString();
        assertTrue(shared.contains("but each job always has a JVM of its own on a node. Delete the setting."), shared);
        assertEquals(1, problems("executor.confine-default=sometimes").size());
        assertEquals(1, problems("executor.confine-default=off").size());
        assertEquals(load().executor(), load("executor.confine-default=on").executor());
        assertEquals(1, problems("node.name=a b").size());
        assertEquals(1, problems("cluster.id=seven").size());
    }

    @Test
    void beyondThisMachineTlsIsOnUnlessItIsSwitchedOffInWords() {
        TlsConfig named = load("node.host=10.0.0.1", "node.name=left", "tls.ca=/etc/m/ca.crt")
                .tls();
        assertTrue(named.on());
        assertEquals(
                Optional.of(new TlsConfig.Files(
                        Path.of("/etc/m/ca.crt"), Path.of("/etc/m/left.crt"), Path.of("/etc/m/left.key"))),
                named.files());
        assertFalse(load("node.host=10.0.0.1", "tls.mode=off").tls().on());
        assertFalse(load("node.host=10.0.0.1", "tls.ca=/etc/m/ca.crt", "tls.mode=off")
                .tls()
                .on());
        for (String here : List.of("localhost", "127.0.0.1", "127.1.2.3", "::1")) {
            assertFalse(load("node.host=" + here, "tls.ca=/etc/m/ca.crt").tls().on(), here);
            assertTrue(
                    load("node.host=" + here, "tls.ca=/etc/m/ca.crt", "tls.mode=on")
                            .tls()
                            .on(),
                    here);
        }
    }

    @Test
    void aNodeThatOthersReachWithoutCertificatesIsRefusedWithFileLineAndBothRemedies() throws IOException {
        Path file = file("mobula {\n  node.host = left.lan\n}\n");
        var invalid = assertThrows(
                ConfigInvalidException.class,
                () -> ConfigLoader.load(ConfigSources.none().withFile(file), MACHINE));
        String problem = invalid.problems().getFirst().toString();
        assertTrue(problem.startsWith(file + ":2: node.host is \"left.lan\", so other machines can reach"), problem);
        assertTrue(problem.contains("mobula cluster init") && problem.contains("tls.mode = off"), problem);
        assertEquals(1, problems("profile=lan").size());
    }

    @Test
    void aTlsModeThatDoesNotExistOrHasNoCertificatesIsRefused() {
        assertEquals(1, problems("tls.mode=tcp").size());
        assertEquals(1, problems("tls.mode=on").size());
    }

    @Test
    void certificatesMayLieAnywhere() {
        TlsConfig.Files files = load("tls.mode=on", "tls.ca=/a/ca.pem", "tls.certificate=/b/c.pem", "tls.key=/c/k.pem")
                .tls()
                .files()
                .orElseThrow();
        assertEquals(new TlsConfig.Files(Path.of("/a/ca.pem"), Path.of("/b/c.pem"), Path.of("/c/k.pem")), files);
    }

    @Test
    void wordsAndQuantitiesAreTakenAsPeopleTypeThem() {
        MobulaConfig config = load(
                "profile=LAN",
                "tls.mode=OFF",
                "log.format=JSON",
                "driver.grace=5 min",
                "store.wait=PT5M",
                "control.node-timeout=2000",
                "node.heap=2 gib",
                "call.window=2gb",
                "node.unix-socket=false");
        assertEquals(7400, config.node().port());
        assertEquals(MonitoringConfig.LogFormat.JSON, config.monitoring().logFormat());
        assertEquals(Duration.ofMinutes(5), config.driver().grace());
        assertEquals(Duration.ofMinutes(5), config.store().patience());
        assertEquals(Duration.ofSeconds(2), config.control().nodeTimeout());
        assertEquals(2 * GIB, config.node().heapBytes());
        assertEquals(2_000_000_000, config.call().windowBytes());
        assertTrue(config.node().unixSocket().isEmpty());
        assertEquals(
                List.of("call.window: 2gb is 2,000,000,000 bytes (1.86 GiB). Write KiB, MiB or GiB for units of 1,024"),
                config.notes());
        assertTrue(load("tls.mode=true", "tls.ca=/a/ca.crt", "node.host=localhost")
                .tls()
                .on());
    }

    @Test
    void aPortIsAWholeNumber() {
        assertEquals(
                List.of("--set node.port=7400.5: node.port is \"7400.5\", which has the wrong type. Write a"
                        + " whole number, from 0 to 65535."),
                problems("node.port=7400.5"));
        assertEquals(7400, load("node.port=7400.0").node().port());
    }

    @Test
    void pathsAreTakenAsAShellWouldTakeThem() {
        for (String home : List.of("~/d", "$HOME/d", "${HOME}/d", "\"~/d\"", "'/home/u/d'"))
            assertEquals(
                    Path.of("/home/u/d"), load("node.data-dir=" + home).node().dataDir(), home);
        assertEquals(Path.of("/home/u"), load("node.data-dir=~").node().dataDir());
        assertEquals(1, problems("node.data-dir=~other/d").size());
        assertEquals(1, problems("node.data-dir=$DATA/d").size());
    }

    @Test
    void nullAndAValueInPlaceOfASectionAreNamed() throws IOException {
        Path file = file("mobula {\n  node.port = null\n  store = 5\n}\n");
        assertEquals(
                List.of(
                        file + ":2: node.port is null. Delete the line to use the default.",
                        file + ":3: store is a section and cannot have a value. Write store { … }."),
                problemsOf(file));
    }

    @Test
    void filesThatTheParserWouldMisreadAreRefusedWithTheRemedy() throws IOException {
        Path latin = dir.resolve("latin.conf");
        Files.write(latin, "mobula {\n node.name = grün\n}".getBytes(StandardCharsets.ISO_8859_1));
        assertEquals(
                List.of(latin
                        + ":2: this file is not written in UTF-8: byte 0xFC is invalid here. Save the file as UTF-8."),
                problemsOf(latin));
        Path mac = Files.writeString(dir.resolve("mac.conf"), "# ports\rmobula.node.port = 7400\r");
        assertTrue(problemsOf(mac).getFirst().contains("line ends of old Macs"));
        Path windows = Files.writeString(dir.resolve("windows.conf"), "\uFEFF# ports\r\nmobula.node.port = 7400\r\n");
        assertEquals(
                7400,
                ConfigLoader.load(ConfigSources.none().withFile(windows), MACHINE)
                        .node()
                        .port());
    }

    @Test
    void anIncludeOfAMissingFileIsNamed() throws IOException {
        Path file = file("include \"clutser.conf\"\nmobula.node.port = 7400\n");
        assertEquals(
                List.of(file + ": include \"clutser.conf\" refers to " + dir.resolve("clutser.conf")
                        + ", which does not exist. Write the path relative to this file's folder."),
                problemsOf(file));
    }

    private static List<String> problemsOf(Path file) {
        return assertThrows(
                        ConfigInvalidException.class,
                        () -> ConfigLoader.load(ConfigSources.none().withFile(file), MACHINE))
                .problems()
                .stream()
                .map(ConfigProblem::toString)
                .toList();
    }

    private Path file(String text) throws IOException {
        return Files.writeString(dir.resolve("mobula.conf"), text);
    }

    @Test
    void aLoginNeedsASafeIssuerAnAddressAndRoles() {
        String[] valid = {
            "api.public-url=\"https://example.org/mobula/\"",
            "login.issuer=\"https://example.org\"",
            "login.client-id=mobula",
            "login.roles=[\"cn=a,ou=b=sales:runner\"]"
        };
        ApiConfig api = load(valid).api();

        assertEquals(
                "https://example.org/mobula/login/callback",
                api.login().orElseThrow().callback().toString());
        for (String wrong : List.of(
                "api.public-url=\"https://example.org/api\"",
                "api.public-url=\"\"",
                "login.issuer=\"http://example.org\"",
                "login.issuer=\"\"",
                "login.roles=[\"a=boss\"]",
                "login.scopes=email"))
            assertEquals(
                    1,
                    problems(Stream.concat(Stream.of(valid), Stream.of(wrong)).toArray(String[]::new))
                            .size(),
                    wrong);
    }

    private static MobulaConfig load(String... overrides) {
        return ConfigLoader.load(ConfigSources.none().withOverrides(List.of(overrides)), MACHINE);
    }

    private static List<String> problems(String... overrides) {
        return assertThrows(ConfigInvalidException.class, () -> load(overrides)).problems().stream()
                .map(ConfigProblem::toString)
                .toList();
    }
}
