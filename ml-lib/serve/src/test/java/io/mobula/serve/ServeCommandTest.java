package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ServeCommandTest {
    private final StringWriter out = new StringWriter();

    private final class Plain implements CommandProvider.Terminal {
        private final Mobula mobula;

        Plain(Mobula mobula) {
            this.mobula = mobula;
        }

        @Override
        public PrintWriter out() {
            return new PrintWriter(out);
        }

        @Override
        public PrintWriter err() {
            return new PrintWriter(out);
        }

        @Override
        public void table(List<String> titles, List<List<String>> rows) {
            throw new AssertionError("it prints by itself");
        }

        @Override
        public Mobula mobula() {
            return mobula;
        }
    }

    static final class Echo {
        String same(String text) {
            return text;
        }
    }

    private static CommandProvider command() {
        return ServiceLoader.load(CommandProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.name().equals("serve"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void tellsWhatIsServed() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            assertEquals(0, command().run(List.of("status"), new Plain(mobula)));
            assertEquals("Nothing is served in this project.\n", out.toString());
            try (Serve serve = Serve.on(mobula).http(0)) {
                var _ = serve.deployment("echo", Echo.class)
                        .post("/echo", String.class, Echo::same)
                        .deploy(Echo::new);
                assertEquals(0, command().run(List.of("status"), new Plain(mobula)));
                assertTrue(out.toString().contains("Listener " + serve.uri()), out.toString());
                assertTrue(out.toString().contains("echo"), out.toString());
                out.getBuffer().setLength(0);
                assertEquals(0, command().run(List.of("status", "--json"), new Plain(mobula)));
                JsonNode json = JsonMapper.shared().readTree(out.toString());
                assertEquals(serve.uri().toString(), json.at("/listeners/0").asString());
                assertEquals("echo", json.at("/deployments/0/name").asString());
            }
        }
    }

    @Test
    void removesADeploymentAndWithTheLastEverything() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            for (String name : List.of("one", "two")) {
                Serve serve = Serve.on(mobula);
                var _ = serve.deployment(name, Echo.class).deploy(Echo::new);
                serve.keep().close();
            }
            assertEquals(
                    List.of(1L, 1L),
                    Serve.status(mobula).orElseThrow().deployments().stream()
                            .map(ServeStatus.DeploymentStatus::version)
                            .toList());
            assertEquals(1, command().run(List.of("remove", "three"), new Plain(mobula)));
            assertTrue(out.toString().contains("Deployments: one, two."), out.toString());
            assertEquals(0, command().run(List.of("remove", "one"), new Plain(mobula)));
            assertEquals(
                    List.of("two"),
                    Serve.status(mobula).orElseThrow().deployments().stream()
                            .map(ServeStatus.DeploymentStatus::name)
                            .toList());
            assertEquals(0, command().run(List.of("remove", "two"), new Plain(mobula)));
            assertTrue(Serve.status(mobula).isEmpty());
        }
    }

    @Test
    void promotesAndRollsBack(@TempDir Path folder) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                Serve serve = Serve.on(mobula)) {
            for (int i = 0; i < 2; i++)
                serve.deployment("echo", Echo.class).canary(5).deploy(Echo::new);
            for (String line : List.of("promote echo --percent 20", "status", "rollback echo", "status --json"))
                assertEquals(0, command().run(List.of(line.split(" ", -1)), new Plain(mobula)));
            for (String part : List.of(
                    "Version 2 is a canary and answers 20 %", "Rolled back echo.", "\"Rolled back from version 2 to 1"))
                assertTrue(out.toString().contains(part), out.toString());
        }
    }

    @Test
    void misuseIsToldAsSuch() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            assertThrows(IllegalArgumentException.class, () -> command().run(List.of("wat"), new Plain(mobula)));
        }
    }
}
