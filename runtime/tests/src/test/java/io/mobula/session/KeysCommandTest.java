package io.mobula.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.api.Secret;
import io.mobula.cli.Main;
import io.mobula.cli.Services;
import io.mobula.cli.job.ActorSource;
import io.mobula.cli.job.ActorsReport;
import io.mobula.cli.text.Console;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeysCommandTest {
    private static final String PASSWORD = "the password of a cart";

    static final class Cart implements Restorable<String> {
        final Map<String, String> orders = ActorContext.current().savedMap("orders");
        String note = "new";

        @Override
        public String snapshot() {
            return note;
        }

        @Override
        public void restore(String saved) {
            note = saved;
        }
    }

    @TempDir
    private Path dir;

    private Mobula program() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(dir));
    }

    private static ActorsByKey<Cart> carts(Mobula program) {
        return program.byKey(Cart.class, "carts").define(_ -> new Cart());
    }

    private String keys(int exitCode, String action, String... arguments) {
        var line = new ArrayList<>(List.of("keys", action, "--local", "--dir", dir.toString()));
        line.addAll(List.of(arguments));
        var printed = new StringWriter();
        int code = Main.run(Services.installed(), Console.plain(printed, printed), line.toArray(String[]::new));
        assertEquals(exitCode, code, printed.toString());
        return printed.toString();
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void worksOnTheStateThatAProgramHasLeft() {
        try (Mobula program = program()) {
            ActorsByKey<Cart> carts = carts(program);
            for (String key : List.of("--help", "a\nb\u001b", "ada", "田中"))
                carts.of(key).run(cart -> cart.orders.put("1", "tea")).get();
            carts.of("ada")
                    .run(cart -> {
                        for (int i = 0; i < 2_000; i++) cart.orders.put("many " + i, "x".repeat(1_000));
                    })
                    .get();
            assertHas("in another embedded program", keys(0, "list"));
            assertHas("embedded program that still runs", keys(0, "show", "carts", "ada"));
            assertHas("Another embedded program", keys(1, "delete", "carts", "ada"));
            assertHas("Another embedded program", keys(1, "remove", "carts", "--force"));
        }
        assertHas("STOPPED", keys(0, "list"));
        assertEquals(
                List.of("--help", "a\\nb\\u001b", "ada", "田中"),
                keys(0, "list", "carts").lines().toList());
        assertHas("\"next\" : \"ada\"", keys(0, "list", "carts", "--after", "a\nb\u001b", "--limit", "1", "--json"));
        assertHas("orders        2001", keys(0, "show", "carts", "ada"));
        assertHas("is asleep", keys(0, "show", "carts", "--", "--help"));
        assertHas("Add the NAME", keys(2, "list", "--prefix", "a"));
        assertHas("KEYS_NOT_DEFINED", keys(1, "list", "carts", "--namespace", "other"));

        keys(0, "delete", "carts", "ada");
        assertHas("has no key 'ada'", keys(1, "delete", "carts", "ada"));
        try (Mobula program = program()) {
            ActorsByKey<Cart> carts = carts(program);
            assertEquals(0, carts.of("ada").call(cart -> cart.orders.size()).get());
            assertEquals(1, carts.of("田中").call(cart -> cart.orders.size()).get());
        }

        assertHas("Add --force", keys(1, "remove", "carts"));
        keys(0, "remove", "carts", "--force");
        assertHas("There are no actors by key", keys(0, "list"));
    }

    @Test
    void listsAndDiscardsTheFailedSendsThatAProgramHasLeft() {
        try (Mobula program = program()) {
            carts(program).of("ada").send(_ -> {
                throw new IOException("no tea");
            });
        }
        assertHas("1 failed send or timer", keys(0, "list"));
        assertHas("0 keys awake", keys(0, "top", "carts"));
        assertHas("no tea", keys(0, "failed", "carts"));
        assertHas("no tea", keys(0, "show", "carts", "ada", "--json"));
        assertHas("runs no call", keys(1, "interrupt", "carts", "ada"));
        assertHas("The next program", keys(1, "repeat", "carts", "--all"));
        assertHas("--all", keys(2, "discard", "carts"));
        assertHas("No such send", keys(1, "discard", "carts", "--id", "unknown"));
        assertHas("Discarded 1 failed send", keys(0, "discard", "carts", "--key", "ada"));
        assertHas("0 failed sends", keys(0, "failed", "carts"));
    }

    @Test
    void aSecretInTheStateIsEncryptedAndMasked() throws IOException {
        String padding = "x".repeat(200_000);
        try (Mobula program = program()) {
            var _ = program.secrets().set("db", PASSWORD);
            carts(program)
                    .of("ada")
                    .run(cart -> {
                        cart.note = "is " + Secret.read("db").reveal();
                        cart.orders.put("large", cart.note + padding);
                    })
                    .get();
        }
        assertHas("\"is ***\"", keys(0, "show", "carts", "ada"));
        try (var files = Files.walk(dir)) {
            for (Path file : files.filter(Files::isRegularFile).toList())
                assertFalse(Files.readString(file, ISO_8859_1).contains(PASSWORD), file.toString());
        }
        try (Mobula program = program()) {
            assertEquals(
                    "is " + PASSWORD + "is " + PASSWORD + padding,
                    carts(program)
                            .of("ada")
                            .call(cart -> cart.note + cart.orders.get("large"))
                            .get());
        }
    }

    @Test
    void theListOfActorsOnlyCountsShards() {
        var shard = new ActorSource.Actor(
                "default",
                "actor-1",
                Optional.of("default/carts@0a1b2c3d#7"),
                "ShardRequest$Shard",
                ActorSource.State.ALIVE,
                Optional.of("node-1"),
                0,
                "driver-1",
                Optional.empty());
        var printed = new StringWriter();
        ActorsReport.print(List.of(shard), ActorsReport.Which.LIVING, Console.plain(printed, printed));
        assertHas("Actors by key run in 1 shard.", printed.toString());
        assertFalse(printed.toString().contains("actor-1"), printed.toString());
    }
}
