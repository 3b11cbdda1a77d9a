package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.Secret;
import io.mobula.api.Task;
import io.mobula.api.spi.SecretMask;
import io.mobula.serve.Serve;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Careless uses of the secret {@code db}, which print it and throw it. */
public final class SecretUses {
    private SecretUses() {}

    record Question(String text) {}

    static final class Database {
        private final Secret password;

        Database(boolean refuse) throws IOException {
            password = Secret.read("db");
            if (refuse) throw new IOException("factory refused " + password.reveal());
        }

        int login() throws IOException {
            System.out.println("actor printed " + password.reveal());
            throw new IOException("call refused " + password.reveal());
        }

        Question answer(Question question) {
            if (question.text().isEmpty()) return question;
            throw new IllegalStateException(
                    question.text() + " refused " + Secret.read("db").reveal());
        }
    }

    private static int leak(String who) throws IOException {
        String value = Secret.read("db").reveal();
        System.out.print(who + " printed ");
        value.chars().forEach(letter -> System.out.print((char) letter));
        System.out.println();
        throw new IOException(who + " refused " + value, new IllegalStateException(value));
    }

    static void inTasksAndActors(Mobula mobula, String value) {
        assertEquals(
                value.hashCode(),
                mobula.submit(() -> Secret.read("db").reveal().hashCode()).get());
        RuntimeException failure = assertFails(
                "task refused ***",
                value,
                () -> mobula.submit(() -> leak("task")).get());
        assertEquals(IOException.class, failure.getCause().getClass());
        assertFails(
                "call refused ***",
                value,
                () -> mobula.start(() -> new Database(false))
                        .call(Database::login)
                        .get());
        assertFails(
                "factory refused ***",
                value,
                () -> mobula.start(() -> new Database(true))
                        .call(Database::login)
                        .get());
        assertFails(
                "Pass its name",
                value,
                () -> mobula.submit(() -> List.of(Secret.read("db"))).get());
    }

    static void inSteps(Mobula mobula, String value) throws IOException {
        assertFails("step refused ***", value, () -> step(mobula, () -> leak("step")));
        assertFails("Pass its name", value, () -> step(mobula, () -> Secret.read("db")));

        String script = "echo \"command printed $PASSWORD\"; echo ${#PASSWORD}; echo \"$PASSWORD\" >&2; exit $0";
        assertEquals(
                "command printed " + value + "\n" + value.length() + "\n",
                step(mobula, Command.of("sh", "-c", script, "0").withSecrets(Map.of("PASSWORD", "db")))
                        .text());
        assertFails(
                "exit code 3. ***",
                value,
                () -> step(mobula, Command.of("sh", "-c", script, "3").withSecrets(Map.of("PASSWORD", "db"))));

        var echo = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        echo.createContext("/", exchange -> {
            String given = exchange.getRequestHeaders().getFirst("Authorization");
            exchange.getResponseHeaders().add("Seen", given);
            exchange.sendResponseHeaders(given.equals("Bearer " + value) ? 200 : 401, 0);
            try (var body = exchange.getResponseBody()) {
                body.write(given.getBytes(UTF_8));
            }
        });
        echo.start();
        try {
            HttpCall call = HttpCall.get("http://localhost:" + echo.getAddress().getPort());
            HttpCall.Answer answer =
                    step(mobula, call.header("Authorization", "Bearer ").withSecrets(Map.of("Authorization", "db")));
            assertEquals("Bearer " + value, answer.text());
            assertEquals(List.of("Bearer " + value), answer.headers().get("seen"));
            assertFails("401: ***", value, () -> step(mobula, call.withSecrets(Map.of("Authorization", "db"))));
        } finally {
            echo.stop(0);
        }
    }

    private static <R> R step(Mobula mobula, Task<R> body) {
        Workflow<Void, R> workflow = Workflow.durable(
                "leak", (w, _) -> w.task("use").retry(Retry.none()).run(body));
        return Workflows.on(mobula).start(workflow, null).result();
    }

    static void inADeployment(Mobula mobula, String value) {
        try (Serve serve = Serve.on(mobula).http(0)) {
            var _ = serve.deployment("db", Database.class)
                    .post("/ask", Question.class, Database::answer)
                    .deploy(() -> new Database(false));
            URI route = serve.uri().resolve("/ask");
            String answer = assertThrows(
                            IOException.class, HttpCall.postJson(route.toString(), "{\"text\": \"route\"}")::call)
                    .getMessage();
            assertTrue(answer.contains("error id") && !answer.contains(value), answer);
        }
    }

    @CanIgnoreReturnValue
    private static RuntimeException assertFails(String expected, String value, Executable use) {
        RuntimeException failure = assertThrows(RuntimeException.class, use);
        var printed = new StringWriter();
        failure.printStackTrace(new PrintWriter(printed));
        assertTrue(printed.toString().contains(expected), printed.toString());
        assertFalse(printed.toString().contains(value), printed.toString());
        return failure;
    }

    /** The files that contain the text, in any of the encodings that Mobula and Java write. */
    public static List<Path> filesWith(String text, Path folder) throws IOException {
        List<String> forms = Stream.of(UTF_8, UTF_16BE, UTF_16LE)
                .map(charset -> new String(text.getBytes(charset), ISO_8859_1))
                .toList();
        try (Stream<Path> all = Files.walk(folder)) {
            var found = new ArrayList<Path>();
            for (Path file : all.filter(Files::isRegularFile).toList())
                if (forms.stream().anyMatch(Files.readString(file, ISO_8859_1)::contains)) found.add(file);
            return found;
        }
    }

    /** Other tests of this JVM expect a process that has read no secret. */
    public static void forgetSecrets() throws ReflectiveOperationException {
        Field mask = SecretMask.class.getDeclaredField("ofProcess");
        mask.setAccessible(true);
        mask.set(null, SecretMask.NONE);
    }
}
