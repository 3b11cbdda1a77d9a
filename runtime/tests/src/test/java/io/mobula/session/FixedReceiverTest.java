package io.mobula.session;

import static io.mobula.session.ContractBase.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorsByKey;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cli.Main;
import io.mobula.cli.Services;
import io.mobula.cli.text.Console;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Failed sends, as the next versions of an embedded program find them. */
class FixedReceiverTest {
    private static final String SOURCE = """
            import io.mobula.api.*;

            public class Account implements Restorable<String>, Runnable {
                ActorsByKey<Account> all;
                String received = "";

                public static ActorsByKey<Account> define(Mobula mobula) {
                    ActorsByKey<Account> all = mobula.byKey(Account.class, "accounts");
                    return all.define(_ -> new Account(all));
                }

                Account(ActorsByKey<Account> all) { this.all = all; }
                public void run() { for (int n : new int[] {1, 2, 3}) all.of("payee").send(a -> a.receive(n)); }
                void receive(int n) { received += n; }
                public String snapshot() { return received; }
                public void restore(String saved) { received = saved; }
            }
            """;

    @TempDir
    private Path dir;

    private void program(String source, Consumer<ActorsByKey<?>> calls) throws Exception {
        Path folder = Files.createTempDirectory(dir, "classes");
        Path file = Files.writeString(folder.resolve("Account.java"), source);
        Path api = Path.of(
                Mobula.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        assertEquals(
                0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-cp", api.toString(), file.toString()));
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (var classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(classes);
            try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(dir))) {
                calls.accept((ActorsByKey<?>) classes.loadClass("Account")
                        .getMethod("define", Mobula.class)
                        .invoke(null, mobula));
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private String show(String... arguments) {
        var printed = new StringWriter();
        String[] line = Stream.concat(
                        Stream.of("keys", "show", "--local", "--dir", dir.toString(), "accounts"), Stream.of(arguments))
                .toArray(String[]::new);
        var _ = Main.run(Services.installed(), Console.plain(printed, printed), line);
        return printed.toString();
    }

    @Test
    void theyArriveInOrderWithTheirOwnLambdaAndTheFixedMethod() throws Exception {
        program(SOURCE.replace("+= n;", "+= n; throw new IllegalStateException(\"a bug\");"), accounts -> {
            accounts.of("payer").run(payer -> ((Runnable) payer).run()).get();
            until("the error is shown", () -> show("payer").contains("a bug"));
            JsonNode json = JsonMapper.shared().readTree(show("payer", "--json"));
            assertEquals("payer", json.at("/key").asString());
            assertEquals("payee", json.at("/activity/failed/0/receiver/key").asString());
            accounts.of("payer").delete().get();
        });
        program(SOURCE.replace("a.receive(n)", "a.receive(-n)"), _ -> {
            until("the sends arrive", () -> show("payee").contains("\"123\""));
            until("the errors are gone", () -> !show("payer").contains("failed"));
        });
    }

    @Test
    void anOldLambdaWithASwitchDoesNotReadTheNumbersOfAnotherEnum() throws Exception {
        String source = SOURCE.replace(
                "a.receive(n)); }",
                "a.receive(switch (Op.DEBIT) { case DEBIT -> n; default -> 0; })); } enum Op { DEBIT }");
        program(
                source.replace("+= n;", "+= n / 0;"),
                accounts -> accounts.of("payer")
                        .run(payer -> ((Runnable) payer).run())
                        .get());
        program(
                source.replace("{ DEBIT }", "{ CREDIT, DEBIT }"),
                _ -> until("it is refused", () -> show("payer").contains("a switch on an enum")));
        program(source, _ -> until("the sends arrive", () -> show("payee").contains("\"123\"")));
    }

    @Test
    void theyArriveAlthoughTheirLambdaIsGone() throws Exception {
        program(
                SOURCE.replace("+= n;", "+= n / 0;"),
                accounts -> accounts.of("payer")
                        .run(payer -> ((Runnable) payer).run())
                        .get());
        program(
                SOURCE.replace(".send(a -> a.receive(n))", ""),
                _ -> until("the sends arrive", () -> show("payee").contains("\"123\"")));
    }
}
