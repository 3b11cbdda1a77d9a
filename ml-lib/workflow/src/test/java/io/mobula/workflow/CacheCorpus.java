package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Makes the programs of {@code cache-corpus.txt}, each with a class path of its own. */
final class CacheCorpus {
    @SuppressWarnings("InlineFormatString") // it is too long for that
    private static final String PROGRAM = """
            package PKG;
            import io.mobula.api.*;
            import io.mobula.workflow.*;
            import java.io.*;
            import java.lang.annotation.*;
            import java.lang.invoke.*;
            import java.lang.reflect.*;
            import java.nio.file.*;
            import java.util.*;
            import java.util.concurrent.Callable;
            import java.util.concurrent.atomic.*;
            import java.util.function.*;
            import java.util.stream.*;

            public class Main {
                public interface Rule { int on(); }
                %s
                static final String DATA = "%s";
                %s
                static final Workflow<Object, String> FLOW = Workflow.define("PKG", Object.class, (w, in) -> {
                    %s
                    return w.task("step")%s%s.retry(Retry.none())
                            .run(() -> String.valueOf(%s));
                });
                public static Run<String> main(Mobula mobula, Predicate<Workflow<?, ?>> starts) throws Exception {
                    %s
                    return starts.test(FLOW) ? Workflows.on(mobula).start(FLOW, %s) : null;
                }
            }
            """;

    /** The options of the step. Its asset has the name of its workflow. */
    static final String CACHED = ".cache(Cache.forTime(java.time.Duration.ofDays(1)))";

    static final String PRODUCING = ".produces(\"PKG\")";

    /** Code that the step does not use. It has lambdas and classes, whose numbers shift those of the others. */
    private static final String UNRELATED = """
            static Object unrelated() { Rule one = () -> 1; Task<Integer> two = () -> 2; return List.of(one, two); }
            static final int UNUSED = "unused".length();
            static class Other implements Rule { public int on() { return 3; } }
            """;

    /** The ways in which a body gets to a block of code. The last one cannot take the results of steps along. */
    static final List<String> ROUTES = List.of(
            "((Callable<Object>) () -> %s).call()",
            "new Callable<Object>() { public Object call() throws Exception %s }.call()",
            "Stream.of(1).map(_ -> { try { Callable<Object> c = () -> %s; return c.call(); }"
                    + " catch (Exception e) { throw new Error(e); } }).toList()",
            "Mobula.current().submit((Task<Object>) () -> %s).get()");

    /** @param parts the text after each key, such as {@code body} */
    record Case(int number, String title, Map<String, String> parts) {
        String packageName() {
            return "case" + number + ".app";
        }

        String fill(String text, int value) {
            return text.replace("@@", Integer.toString(value))
                    .replace("PKG/", packageName().replace('.', '/') + "/")
                    .replace("PKG", packageName())
                    .replace("LIB", "library" + number + ".core");
        }
    }

    /** One version of a case. */
    record Version(Case of, int value, int route, boolean isJar, boolean hasUnrelatedCode) {}

    private CacheCorpus() {}

    static List<Case> cases() throws IOException {
        var cases = new ArrayList<Case>();
        try (InputStream in = CacheCorpus.class.getResourceAsStream("cache-corpus.txt")) {
            for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                if (line.startsWith("== ")) cases.add(new Case(cases.size(), line.substring(3), new LinkedHashMap<>()));
                else if (!line.isEmpty() && !line.startsWith("#"))
                    cases.getLast().parts.put(line.split(": ", 2)[0], line.split(": ", 2)[1]);
            }
        }
        return cases;
    }

    private static String source(Version version, String options, Path data) {
        Map<String, String> parts = version.of.parts;
        String body = parts.get("body");
        return PROGRAM.formatted(
                version.hasUnrelatedCode ? UNRELATED : "",
                data,
                parts.getOrDefault("members", ""),
                parts.getOrDefault("wire", ""),
                options,
                parts.containsKey("data") ? ".readsFile(Path.of(DATA))" : "",
                ROUTES.get(version.route).formatted(body.startsWith("{") ? body : "{ return " + body + "; }"),
                parts.getOrDefault("before", ""),
                parts.getOrDefault("input", "null"));
    }

    /** Compiles all versions in one call of the compiler, and returns the class path of each. */
    static List<URL[]> build(List<Version> versions, String options, Path folder, Path data) throws IOException {
        Path classes = folder.resolve("classes");
        var arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", classes.toString()));
        arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
        for (Version version : versions) {
            Case of = version.of;
            Path sources = folder.resolve("source" + of.number);
            arguments.add(write(sources.resolve("Main.java"), of.fill(source(version, options, data), version.value)));
            String library = "package LIB; public class Lib { " + of.parts.getOrDefault("library", "") + " }";
            arguments.add(write(sources.resolve("Lib.java"), of.fill(library, version.value)));
        }
        var errors = new ByteArrayOutputStream();
        int exit = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
        assertEquals(0, exit, errors.toString(UTF_8));
        var classPaths = new ArrayList<URL[]>();
        for (Version version : versions) {
            Case of = version.of;
            Path program = take(classes, "case" + of.number);
            for (var part : of.parts.entrySet())
                if (part.getKey().startsWith("file "))
                    write(
                            program.resolve(of.fill(part.getKey().substring(5), version.value)),
                            of.fill(part.getValue(), version.value));
            classPaths.add(new URL[] {
                (version.isJar ? jar(program) : program).toUri().toURL(),
                jar(take(classes, "library" + of.number)).toUri().toURL()
            });
        }
        return classPaths;
    }

    /** Calls a built program. It starts its workflow only if the predicate says so, and else returns null. */
    static Run<?> call(Case of, ClassLoader program, Mobula mobula, Predicate<Workflow<?, ?>> starts)
            throws ReflectiveOperationException {
        return (Run<?>) program.loadClass(of.packageName() + ".Main")
                .getMethod("main", Mobula.class, Predicate.class)
                .invoke(null, mobula, starts);
    }

    private static Path take(Path classes, String topPackage) throws IOException {
        Path own = Files.createDirectories(classes.resolveSibling(topPackage));
        Files.move(classes.resolve(topPackage), own.resolve(topPackage));
        return own;
    }

    private static String write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text).toString();
    }

    private static Path jar(Path folder) throws IOException {
        Path jar = folder.resolveSibling(folder.getFileName() + ".jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                var entry = new JarEntry(folder.relativize(file).toString());
                entry.setTime(0);
                out.putNextEntry(entry);
                Files.copy(file, out);
            }
        }
        return jar;
    }
}
