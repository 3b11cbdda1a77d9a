package io.mobula.serve;

import static io.mobula.serve.SharedServeFixture.assertHas;
import static io.mobula.serve.TinyServer.isGone;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.serve.http.HttpLimits;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlParser;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The start, the health and the end of a replica's server. */
@Timeout(120)
class ServerReplicasTest extends ServeFixture {
    /** Runs the words of a container as they are, on loopback. */
    private static final String PODMAN = """
            #!/bin/sh
            echo "$@" >>"$0.calls"
            case "$1 $6" in
              "image sha256:"*) echo "$6 1" ;;
              "image "*) printf '%064d 1\\n' "$(cat "$0.tag")" ;;
            esac
            [ "$1" = run ] || exit 0
            until [ "${1#sha256:}" != "$1" ]; do shift; done
            exec "$2" "$3" 127.0.0.1 "$5"
            """;

    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(directory));
    }

    private Deployment<Server.Running> tiny(String... arguments) {
        return TinyServer.on(serve, "tiny", TinyServer.command(arguments).health("/health"));
    }

    private long pid() throws Exception {
        return TinyServer.pid(send(post("/", "")));
    }

    @Test
    void aServerEndsWithItsReplicaAndWithItsDeployment() throws Exception {
        tiny().deploy();
        long first = pid();
        killFirstReplica();
        until(() -> isGone(first));
        until(() -> answer("/", "").startsWith("201"));
        long second = pid();
        serve.remove("tiny");
        assertTrue(isGone(second));
    }

    @Test
    void theRequestOfAServerThatDiesGoesToAnotherOne() throws Exception {
        tiny().replicas(2).deploy();
        assertEquals(
                "200 second", answer("/crash/once", directory.resolve("mark").toString()));
        until(() -> replicas().stream().anyMatch(replica -> replica.id().equals("tiny#3")));
    }

    @Test
    void aServerThatDiesInAStreamLeavesTheAnswerIncompleteAndNoChild() throws Exception {
        TinyServer.on(serve, "tiny", Server.command("sh", "-c", "sleep 600 & exec python3 tiny_server.py $HOST $PORT"))
                .deploy();
        HttpResponse<InputStream> answer = http.send(at("/gated").build(), HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream events = answer.body()) {
            assertEquals(11, events.readNBytes(11).length);
            ProcessHandle server = ProcessHandle.of(TinyServer.pid(answer)).orElseThrow();
            long child = server.children().findFirst().orElseThrow().pid();
            server.destroyForcibly();
            assertThrows(IOException.class, events::readAllBytes);
            until(() -> isGone(child));
        }
        until(() -> answer("/", "").startsWith("201"));
    }

    @Test
    void anUnhealthyServerIsReplaced() throws Exception {
        tiny().deploy();
        long sick = TinyServer.pid(send(post("/sicken", "")));
        until(() -> isGone(sick) && answer("/", "").startsWith("201"));
        assertNotEquals(sick, pid());
    }

    @Test
    void aServerThatDoesNotStartFailsTheDeployWithItsReason() {
        mobula.secrets().set("key", "a-secret-value");
        String ended = assertThrows(
                        ServeException.class,
                        serve.server("ends", Server.command("sh", "-c", "echo no model for $KEY >&2; exit 7"))
                                .environmentSecret("KEY", "key")::deploy)
                .getMessage();
        assertHas("sh ended with exit code 7", ended);
        assertHas("no model for ***", ended);
        assertHas(
                "Cannot run program \"no-such-server\"",
                assertThrows(ServeException.class, serve.server("missing", Server.command("no-such-server"))::deploy)
                        .getMessage());
    }

    @Test
    void aServerThatNeverOpensItsPortIsEnded() throws Exception {
        Path file = directory.resolve("pid");
        Server deaf = Server.command("sh", "-c", "sleep 600 & echo $! >\"$0\"; wait", file.toString());
        var failure = assertThrows(
                ServeException.class, serve.server("deaf", deaf).deployTimeout(Duration.ofSeconds(10))::deploy);
        assertHas("the port $PORT", failure.getMessage());
        long child = Long.parseLong(Files.readString(file).strip());
        until(() -> isGone(child));
    }

    @Test
    void aCanaryAnswersItsShareAndIsRolledBackForItsErrors() throws Exception {
        tiny("good").deploy();
        tiny("broken").canary(50).rollbackOnErrors(0.05, Duration.ofMinutes(1)).deploy();
        var answers = new HashSet<String>();
        until(() -> {
            answers.add(answer("/version", ""));
            return replicas().size() == 1;
        });
        assertEquals(Set.of("200 good", "500 broken"), answers);
        assertEquals("200 good", answer("/version", ""));
    }

    @Test
    void anUnusedServerEndsAndTheNextRequestStartsOne() throws Exception {
        Duration brief = Duration.ofSeconds(1);
        tiny().autoscale(Autoscaling.between(0, 1).window(brief).downAfter(brief))
                .deploy();
        long first = pid();
        until(() -> isGone(first));
        assertNotEquals(first, pid());
    }

    @Test
    void smallFilesArePrivateAndLargeOnesAreReadOnly() throws Exception {
        Path seen = directory.resolve("seen");
        Path script = Files.writeString(directory.resolve("run.sh"), """
                #!/bin/sh
                echo changed >>notes
                echo $(cat notes) $(ls -l weights | cut -c1-3) >>"$1"
                exec python3 tiny_server.py $HOST $PORT
                """);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        TinyServer.on(serve, "tiny", Server.command("./run.sh", seen.toString()))
                .file(script)
                .file(Files.writeString(directory.resolve("notes"), "sent\n"))
                .file(Files.write(directory.resolve("weights"), new byte[(16 << 20) + 1]))
                .replicas(2)
                .deploy();
        assertEquals("sent changed -r-\n".repeat(2), Files.readString(seen));
    }

    @Test
    void gaugesAddReplicasAndAMissingOneFailsTheDeploy() throws Exception {
        Autoscaling scaling = Autoscaling.between(1, 2).targetMetric(2).window(Duration.ofSeconds(1));
        var misspelled = TinyServer.on(serve, "tiny", TinyServer.command().gauges("tiny:wait"));
        assertHas(
                "has no gauge tiny:wait.",
                assertThrows(ServeException.class, misspelled.autoscale(scaling)::deploy)
                        .getMessage());
        TinyServer.on(serve, "tiny", TinyServer.command().gauges("tiny:running", "tiny:waiting"))
                .autoscale(scaling)
                .deploy();
        until(() -> replicas().size() == 2);
    }

    @Test
    void aFileSetsTheLimitsOfItsListener() {
        var listen = ListenKey.read(
                YamlParser.parse("listen", "{port: 0, max-body: 1GiB, read-timeout: 5m}".getBytes(UTF_8)));
        assertEquals(HttpLimits.defaults().maxBodyBytes(1 << 30).readTimeout(Duration.ofMinutes(5)), listen.limits());
    }

    @Test
    void headersThatConnectionNamesDoNotReachTheServer() throws IOException {
        tiny().deploy();
        try (var socket = new Socket(serve.uri().getHost(), serve.uri().getPort())) {
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: h\r\nConnection: close, X-Hop,, x-forwarded-for\r\nX-Hop: 1\r\n\r\n"
                            .getBytes(UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
            assertHas("x-forwarded-for=127.0.0.1", answer);
            assertFalse(answer.contains("x-hop"), answer);
        }
    }

    @Test
    void aServerGetsTimeToShutDown() {
        Path flushed = directory.resolve("flushed");
        String script = "trap 'sleep 3; touch \"$0\"' TERM; python3 tiny_server.py $HOST $PORT & wait";
        TinyServer.on(serve, "tiny", Server.command("sh", "-c", script, flushed.toString()))
                .deploy();
        serve.remove("tiny");
        assertTrue(Files.exists(flushed));
    }

    @Test
    void theDrainTimeoutEndsAServerThatIgnoresSigterm() throws Exception {
        Server deaf = Server.command("sh", "-c", "trap '' TERM; exec python3 tiny_server.py $HOST $PORT");
        TinyServer.on(serve, "tiny", deaf).drainTimeout(Duration.ofMillis(100)).deploy();
        long server = pid();
        serve.remove("tiny");
        until(() -> isGone(server));
    }

    @Test
    void aModelNameMayHaveASlashAndBelongsToOneDeployment() throws Exception {
        Server qwen = TinyServer.command("qwen").openAi().modelNames("Qwen/Qwen3-8B");
        TinyServer.on(serve, "chat", qwen).deploy();
        assertHas(
                "200 {\"model\": \"qwen\"",
                answer("/v1/chat/completions", "{\"model\":\"Qwen/Qwen3-8B\",\"messages\":[{}]}"));
        assertEquals(200, send(at("/v1/models/Qwen/Qwen3-8B").build()).statusCode());
        assertEquals(
                ServeException.Code.ROUTE_TAKEN,
                assertThrows(ServeException.class, TinyServer.on(serve, "other", qwen)::deploy)
                        .code());
    }

    @Test
    void aServerThatAnswersNothingIsReplaced() throws Exception {
        tiny().timeout(Duration.ofSeconds(10)).grace(Duration.ofSeconds(1)).deploy();
        long frozen = pid();
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -STOP " + frozen).start().waitFor());
        until(() -> isGone(frozen) && answer("/", "").startsWith("201"));
    }

    @Test
    void aServerThatBeginsAboveItsMemoryLimitFailsTheDeploy() {
        assertHas(
                "maxMemory",
                assertThrows(ServeException.class, tiny().maxMemory(Bytes.mebi(1))::deploy)
                        .getMessage());
    }

    @Test
    void theStatusNamesTheLargestFileWithItsHash() throws IOException {
        tiny().file(Files.write(directory.resolve("zero weights"), new byte[1 << 20]))
                .deploy();
        assertHas(
                "version 1 has model zero weights, hash 30e14955ebf13522, deployed 2",
                TinyServer.serveCommand(mobula, "status"));
    }

    private Path installPodman() throws IOException {
        Files.writeString(directory.resolve("podman.tag"), "1");
        Path podman = Files.writeString(directory.resolve("podman"), PODMAN);
        Files.setPosixFilePermissions(podman, PosixFilePermissions.fromString("rwx------"));
        System.setProperty("mobula.executor.container-engine", podman.toString());
        return podman;
    }

    @Test
    void aContainerPublishesItsPortOnlyOnLoopback() throws Exception {
        Path podman = installPodman();
        try {
            int port = TinyServer.on(
                            serve,
                            "boxed",
                            TinyServer.command().sharedMemory(Bytes.mebi(2)).image("localhost/tiny:1"))
                    .resources(Resources.none().memory(Bytes.mebi(64)))
                    .deploy()
                    .call(Server.Running::port)
                    .get();
            assertHas("201 POST /", answer("/", ""));
            serve.remove("boxed");
            String calls = Files.readString(podman.resolveSibling("podman.calls"));
            assertHas("--publish=127.0.0.1:%d:%d ".formatted(port, port), calls);
            assertHas("--shm-size=2097152 ", calls);
            assertHas("--memory=67108864 ", calls);
            assertHas("python3 tiny_server.py 0.0.0.0 " + port + "\nrm --force", calls);
        } finally {
            System.clearProperty("mobula.executor.container-engine");
        }
    }

    @Test
    void aVersionKeepsItsImageWhenTheTagMoves() throws Exception {
        Path podman = installPodman();
        try {
            Server server = TinyServer.command().image("localhost/tiny:1");
            TinyServer.on(serve, "tiny", server).deploy();
            long first = pid();
            Files.writeString(podman.resolveSibling("podman.tag"), "2");
            killFirstReplica();
            until(() -> isGone(first));
            until(() -> answer("/", "").startsWith("201"));
            Path calls = podman.resolveSibling("podman.calls");
            assertFalse(Files.readString(calls).contains("02 python3"));
            TinyServer.on(serve, "tiny", server).deploy();
            assertHas("--shm-size=8589934592 ", Files.readString(calls));
            assertHas("02 python3", Files.readString(calls));
        } finally {
            System.clearProperty("mobula.executor.container-engine");
        }
    }

    @Test
    void aWrongEntryIsRefused() throws IOException {
        assertRefused("command: []", "must begin with the name of a program");
        assertRefused("image: localhost/a", "command");
        assertRefused("command: [a], image: '--privileged'", "is not the name of an image");
        assertRefused("command: [a], health: health", "must be a path");
        assertRefused("command: [a], prefix: /shop/", "without a slash at its end");
        assertRefused("command: [a], prefix: /a/..", "must be / or a path");
        assertRefused("command: [a], prefix: /v2", "reserved");
        assertRefused("command: [a], openai: perhaps", "expected true or false");
        assertRefused("command: [a], post: {/a: b}", "post");
        assertRefused("command: [a], object-per-key: 2", "cannot have an object for each key");
        assertRefused("command: [a], gauges: ['a{b}']", "must be a name without labels");
        assertRefused("command: [a], gauges: [a:b]", "gauges without a target metric");
        assertRefused("command: [a], autoscale: {min: 1, max: 2, target-metric: 1}", "Add the option gauges");
        assertRefused("command: [a], model-names: [a/b]", "Add the option openai");
        assertRefused("command: [a], shared-memory: 1GiB", "without an image");
        assertRefused("command: [a], image: localhost/a, max-memory: 1GiB", "maxMemory with an image");
        assertRefused("command: [a], class: A", "class");
    }

    private void assertRefused(String keys, String reason) throws IOException {
        Path file = Files.writeString(directory.resolve("serve.yaml"), "deployments: {a: {" + keys + "}}");
        assertHas(
                reason,
                assertThrows(Mistake.class, () -> new DeploymentFile(file)).getMessage());
    }
}
