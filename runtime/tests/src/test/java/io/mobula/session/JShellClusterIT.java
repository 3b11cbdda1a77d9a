package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real jshell, with its own JVM and debugger, as the driver of a node. */
@Tag("slow")
class JShellClusterIT {
    @TempDir
    static Path place;

    private static LoneNode node;
    private static JShell shell;

    @BeforeAll
    static void start() throws Exception {
        node = LoneNode.start(place, true, "executor.heap=256 MiB");
        shell = open();
    }

    @AfterAll
    static void stop() {
        shell.close();
        node.close();
    }

    private static JShell open() {
        JShell opened = JShell.builder()
                .executionEngine("jdi:hostname(127.0.0.1),timeout(60000)")
                .remoteVMOptions("-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED")
                .build();
        opened.addToClasspath(System.getProperty("java.class.path"));
        type(opened, """
                import io.mobula.api.*;
                import java.util.*;
                var options = ConnectOptions.to("%s").withToken("%s");
                var mobula = Mobula.connect(options);
                """.formatted(
                node.options().address().orElseThrow(), node.options().token().orElseThrow()));
        return opened;
    }

    /** Types one snippet for each line, and returns the value of the last. */
    private static String type(JShell into, String lines) {
        String value = "";
        for (String line : lines.lines().toList()) {
            SnippetEvent event = into.eval(line).getFirst();
            assertEquals(
                    Snippet.Status.VALID,
                    event.status(),
                    () -> line
                            + into.diagnostics(event.snippet())
                                    .map(each -> each.getMessage(null))
                                    .toList());
            if (event.exception() != null)
                throw new IllegalStateException(event.exception().getMessage(), event.exception());
            value = event.value();
        }
        return value;
    }

    private static void expect(String value, String lines) {
        assertEquals(value, type(shell, lines));
    }

    private static void refused(String words, String lines) {
        String message = assertThrows(IllegalStateException.class, () -> type(shell, lines))
                .getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test
    void eachTaskSeesTheVariablesAsTheyWereAtItsSubmit() {
        expect("[0, 10, 20, 30]", """
                int factor;
                long times(long n) { return n * factor; }
                var refs = new ArrayList<ObjectRef<Long>>();
                for (factor = 0; factor < 4; factor++) refs.add(mobula.submit(() -> { Thread.sleep(50); return times(10); }));
                mobula.getAll(refs)
                """);
        expect(
                "19800",
                "mobula.<Long>submit(() -> java.util.stream.LongStream.range(0, 100).parallel().map(n -> times(n)).sum()).get()");
    }

    @Test
    void recordsEnumsLambdasExceptionsAndLargeVariablesTravel() {
        expect("Point[x=100001, colour=RED]", """
                enum Colour { RED }
                record Point(int x, Colour colour) {}
                var large = new long[100_000];
                var point = mobula.put(new Point(1, Colour.RED));
                Fn<Point, Point> move = p -> new Point(p.x() + large.length, p.colour());
                mobula.<Point>submit(() -> mobula.<Point>submit(() -> move.apply(point.get())).get()).get()
                """);
        expect("100001", "point.map(move).get().x()");
        expect("true", """
                class Odd extends Exception {}
                record Failing() implements Task<Integer> { public Integer call() throws Odd { throw new Odd(); } }
                ((Outcome.Failure<?>) mobula.submit(new Failing()).outcome()).error().getCause() instanceof Odd
                """);
    }

    @Test
    void snippetsThatAreTypedAgainReplaceTheirEarlierVersions() {
        for (int n = 1; n <= 3; n++) expect(String.valueOf(3 * n), """
                int base() { return %d; }
                int sum = mobula.<Integer>submit(() -> %<d + mobula.put(%<d).<Integer>map(n -> n + base()).get()).get();
                """.formatted(n));
        expect("Pair[a=1]", "record Pair(int a) {}\nmobula.submit(() -> new Pair(1)).get()");
        expect("Pair[a=1, b=2]", "record Pair(int a, int b) {}\nmobula.submit(() -> new Pair(1, 2)).get()");
    }

    @Test
    void actorKeepsItsStateAndGetsRedefinedMethods() {
        String counter =
                "class Counter extends ArrayList<Long> { private int n = %d; int next() { return n += %s; } }\n";
        type(
                shell,
                "int step = 1;\n" + counter.formatted(0, "step")
                        + "ActorHandle<Counter> counter = mobula.start(Counter::new);");
        expect("1", "counter.call(Counter::next).get()");
        expect("11", "step = 10;\ncounter.call(c -> c.next()).get()");
        expect("111", counter.formatted(0, "100 + super.size()") + "counter.call(Counter::next).get()");

        refused(
                "field initialiser of Counter",
                counter.formatted(5, "1") + "mobula.submit(() -> new Counter().next()).get()");
    }

    @Test
    void detachedActorServesLaterSessionsAndOtherShellsButKeepsItsClassesFromThose() {
        expect("[Note[n=1], Note[n=2]]", """
                record Note(int n) {}
                try (var first = Mobula.connect(options)) { first.actor().name("notes").detached().start(() -> new ArrayList<>(List.of(new Note(1)))).call(List::size).get(); }
                mobula.find(List.class, "notes").get().call(notes -> List.of((Note) notes.get(0), new Note(2))).get()
                """);
        try (JShell other = open()) {
            type(other, "record Size(int n) {}\nint more = 2;\nvar notes = mobula.find(List.class, \"notes\").get();");
            assertEquals("Size[n=3]", type(other, "notes.call(list -> new Size(list.size() + more)).get()"));
            for (String call : List.of("notes.call(list -> list.get(0)).get()", "notes.call(List::getFirst).get()")) {
                var refusal = assertThrows(IllegalStateException.class, () -> type(other, call));
                assertTrue(refusal.getMessage().contains("same jshell"), refusal.getMessage());
            }
        }
    }

    @Test
    void refusesAssignmentsAndVariablesThatCannotTravel() {
        refused("assigns the jshell variable count", "int count;\nmobula.submit(() -> count++)");
        refused(
                "jshell variable thread cannot be sent",
                "var thread = new Thread();\nmobula.submit(() -> thread.getName())");
    }

    @Test
    void codeHashFollowsARedefinedMethod() {
        String hash = "io.mobula.api.spi.CodeHash.of(io.mobula.api.spi.Body.of(hashed))";
        String before = type(shell, "int one() { return 1; }\nTask<Integer> hashed = () -> one();\n" + hash);
        expect(before, "mobula.submit(() -> " + hash + ").get()");
        assertNotEquals(before, type(shell, "int one() { return 2; }\n" + hash));
    }

    @Test
    void codeThatAValueOnlyNamesTravelsWithIt() {
        expect("[7, 8]", """
                import io.mobula.api.spi.*;
                int seven = 7;
                int eight = 8;
                var first = Body.of((Task<Integer>) () -> seven).code();
                var second = Body.of((Task<Integer>) () -> eight).code();
                record Named(String owner, String name, String type, int kind) implements CodeReference { public BodyCode code() { return new BodyCode(owner, name, type, kind); } }
                var named = new Named(second.owner(), second.name(), second.descriptor(), second.kind());
                Object run(BodyCode code) throws Exception { return Body.of(code, new Object[0], Named.class.getClassLoader()).as(Task.class).call(); }
                List.of(mobula.submit(() -> run(first)).get(), mobula.submit(() -> run(named.code())).get())
                """);
    }
}
