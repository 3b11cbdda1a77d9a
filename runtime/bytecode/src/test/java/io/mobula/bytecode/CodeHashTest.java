package io.mobula.bytecode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import java.io.IOException;
import java.io.Serializable;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeHashTest {
    private static final String PROGRAM = """
            import io.mobula.api.Task;
            import java.util.*;
            public class Program {
                /*first*/
                static final List<String> NAMES = new ArrayList<>(List.of("listed"));
                static final long[] SIZES = {101L, NAMES.isEmpty() ? 1 : 2};
                static { for (int i = 0; i < 102; i++) NAMES.add("added"); }
                static final List<Object> WIRING = List.of(NAMES, body(), (Task<Integer>) () -> NAMES.size() + 201);
                sealed interface Shape { int area(); }
                record Square() implements Shape { public int area() { return 103; } }
                interface Rule { int apply(); }
                enum Level { LOW(104); final int limit; Level(int limit) { this.limit = limit; } }
                public static Task<Object> body() {
                    int local = Integer.parseInt("202");
                    Shape shape = new Square();
                    Level level = Level.LOW;
                    Task<Integer> held = () -> 105;
                    return () -> near(local) + shape.area() + level.limit + held.call() + SIZES[0] + "text" + NAMES;
                }
                static int near(int local) {
                    final int factor = 106;
                    Rule rule = new Rule() { public int apply() { return local + 107; } };
                    new Thread() { public void run() { System.out.print(108); } }.start();
                    return tools.Far.far() * factor + rule.apply() + Optional.of(1).map(x -> x + 109).map(x -> x + 109).get();
                }
                static int unused() { return 203; }
                public static void main(String[] arguments) {
                    System.out.print(io.mobula.api.spi.CodeHash.of(io.mobula.api.spi.Body.of(body())));
                }
            }
            """;
    private static final String FAR = "package tools; public class Far { public static int far() { return 110; } }";

    /** Journals contain such hashes: a change of this number makes the code of all stored runs look changed. */
    private static final long GOLDEN = -7790853190197173049L;

    @TempDir
    Path temporary;

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private Path write(UnaryOperator<String> edit) throws IOException {
        Path folder = Files.createTempDirectory(temporary, "program");
        Files.writeString(Files.createDirectory(folder.resolve("tools")).resolve("Far.java"), edit.apply(FAR));
        return Files.writeString(folder.resolve("Program.java"), edit.apply(PROGRAM));
    }

    private long overridesHash(String rate, String unused) throws Exception {
        Path source = write(_ -> "");
        Files.writeString(source, """
                public class Program {
                    interface Tax { int on(int price); }
                    static class Vat implements Tax {
                        public int on(int price) { return price * %s; }
                        public String toString() { return "%s"; }
                    }
                    public static io.mobula.api.Task<Integer> body() {
                        Tax tax = new Vat();
                        return () -> tax.on(100);
                    }
                }
                """.formatted(rate, unused));
        String[] arguments = {"-proc:none", "-cp", CLASS_PATH, source.toString()};
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments));
        try (var loader =
                new URLClassLoader(new URL[] {source.getParent().toUri().toURL()}, Body.class.getClassLoader())) {
            Body body = Body.of(
                    (Serializable) loader.loadClass("Program").getMethod("body").invoke(null));
            return CodeHash.ofOverrides(body, Set.of(loader.loadClass("Program$Vat")));
        }
    }

    @Test
    void onlyTheCalledMethodsOfACapturedObjectCount() throws Exception {
        long before = overridesHash("19", "a");
        assertEquals(before, overridesHash("19", "b"));
        assertNotEquals(before, overridesHash("7", "a"));
    }

    private long actorHash(String type, String factory, int step) throws Exception {
        Path source = write(_ -> "");
        Files.writeString(source, """
                public class Program {
                    interface Counting { int next(); }
                    static class Counter implements Counting {
                        int count;
                        Counter() {}
                        Counter(int start) { count = start; }
                        public int next() { return count += step(); }
                    }
                    static int step() { return %d; }
                    public static io.mobula.api.ActorFactory<%s> body() { return %s; }
                }
                """.formatted(step, type, factory));
        return compiled(source, "-g", body -> CodeHash.ofActor(body).orElseThrow());
    }

    @Test
    void anActorCountsWithItsMethodsButWithoutItsFactory() throws Exception {
        long before = actorHash("Counter", "Counter::new", 1);
        assertEquals(before, actorHash("Counting", "() -> new Counter(7)", 1));
        assertNotEquals(before, actorHash("Counting", "() -> new Counter(7)", 2));
    }

    private long hash(String debug, UnaryOperator<String> edit) throws Exception {
        return compiled(write(edit), debug, CodeHash::of);
    }

    private static long compiled(Path source, String debug, ToLongFunction<Body> hash) throws Exception {
        String[] arguments = {
            debug,
            "-proc:none",
            "-cp",
            CLASS_PATH,
            "-sourcepath",
            source.getParent().toString(),
            source.toString()
        };
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments));
        try (var loader =
                new URLClassLoader(new URL[] {source.getParent().toUri().toURL()}, Body.class.getClassLoader())) {
            return hash.applyAsLong(Body.of(
                    (Serializable) loader.loadClass("Program").getMethod("body").invoke(null)));
        }
    }

    @Test
    void isTheSameInEveryReleaseWithAndWithoutDebugInformation() throws Exception {
        assertEquals(GOLDEN, hash("-g", text -> text));
        assertEquals(GOLDEN, hash("-g:none", text -> text));
    }

    @Test
    void ignoresLinesNamesOfLocalsCapturedDataAndUnrelatedCode() throws Exception {
        String constants =
                IntStream.range(0, 300).mapToObj(i -> "\"c" + i + "\"").collect(Collectors.joining(","));
        String unrelated = "\n\nstatic Object[] other() { return new Object[] {(Runnable) () -> {}, new Object() {}, "
                + constants + "}; } static final Object OTHER = other();";

        assertEquals(
                GOLDEN,
                hash(
                        "-g",
                        text -> text.replaceAll("20[123]", "999")
                                .replace("local", "renamed")
                                .replace("/*first*/", unrelated)));
    }

    @Test
    void changesWithEveryEditOfReachedCode() throws Exception {
        var edits = new ArrayList<>(List.of("listed", "added", "text"));
        for (int number = 101; number <= 110; number++) edits.add(String.valueOf(number));
        for (String edit : edits) assertNotEquals(GOLDEN, hash("-g", text -> text.replace(edit, "99")), edit);
    }

    @Test
    void isTheSameForAProgramLaunchedFromSource() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        CLASS_PATH,
                        write(text -> text).toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var output = process.inputReader()) {
            assertEquals(String.valueOf(GOLDEN), output.readLine());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void readsTestsButNotMobulaOrLibraries() {
        var classes = ProgramClasses.around(CodeHashTest.class);

        assertTrue(classes.find("io/mobula/bytecode/Statics").isPresent());
        assertTrue(classes.find("io/mobula/api/Retry").isEmpty());
        assertTrue(classes.find("org/junit/jupiter/api/Test").isEmpty());
    }
}
