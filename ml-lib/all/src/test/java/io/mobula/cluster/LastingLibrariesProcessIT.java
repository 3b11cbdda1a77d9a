package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Whole programs that use the libraries run in one executor, and see nothing of each other. */
@Timeout(240)
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "tests.product", matches = ".+", disabledReason = "Run it with: mobula test")
class LastingLibrariesProcessIT {
    /** A job may come before the first spare, and on a busy machine threads may end too late. */
    private static final int MAX_TRIES = 4;

    private static final String SWEEP = """
            import io.mobula.api.Mobula;
            import io.mobula.tune.*;

            public class Search {
                record Point(@Choice({1, 2}) int x) {}
                record Score(int value) {}
                static class Trials { static final java.util.concurrent.atomic.AtomicInteger COUNT = new java.util.concurrent.atomic.AtomicInteger(); }

                public static void main(String[] words) {
                    try (Mobula mobula = Mobula.connect()) {
                        var results = Tuner.over(SearchSpace.of(Point.class)).maximize(Score::value).trials(2)
                                .display(Display.NONE)
                                .fit(mobula, "search", (_, trial) -> trial.report(new Score(BASE + Trials.COUNT.incrementAndGet())));
                        IO.println(mobula.submit(() -> ProcessHandle.current().pid() + " "
                                + System.identityHashCode(Tuner.class)).get() + " " + results.best().last().value());
                    }
                }
            }
            """;

    private static final String SCRIPT = """
            import os
            import mobula
            import model

            @mobula.remote
            def answer():
                with open(f"/proc/{os.getppid()}/stat") as parent:
                    executor = parent.read().rsplit(")", 1)[1].split()[1]
                model.CALLS.append(1)
                return f"{executor} {os.getppid()} {model.BASE + len(model.CALLS)}"

            with mobula.init("auto"):
                print(mobula.get(answer.remote()))
            """;

    /** The function counts its calls in a file of its working folder, and may slow the end of its worker down. */
    private static final String FUNCTION = """
            import atexit, os, pathlib, time

            def visit(late_file):
                if late_file:
                    atexit.register(lambda: (time.sleep(3), pathlib.Path(late_file).touch()))
                with open("visits", "a") as visits:
                    visits.write("x")
                return os.path.getsize("visits")
            """;

    private static final String CALLER = """
            import io.mobula.api.Mobula;
            import io.mobula.python.Python;
            import java.nio.file.*;

            public class Caller {
                static class Hook {
                    static void add(String file) {
                        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                            try {
                                Thread.sleep(3_000);
                                Files.createFile(Path.of(file));
                            } catch (Exception failed) {
                                throw new IllegalStateException(failed);
                            }
                        }));
                    }
                }

                public static void main(String[] words) {
                    var visit = Python.project(Path.of("ml")).function("work:visit");
                    String lateFile = words[0];
                    try (Mobula mobula = Mobula.connect()) {
                        if (!lateFile.isEmpty()) mobula.submit(() -> Hook.add(lateFile + ".java")).get();
                        IO.println(mobula.submit(() -> ProcessHandle.current().pid()).get() + " - "
                                + mobula.submit(visit.task(Integer.class, lateFile)).get());
                    }
                }
            }
            """;

    /** The answer has the replica's process, its class of the library, and a count. */
    private static final String SERVICE = """
            import io.mobula.api.Mobula;
            import io.mobula.serve.Serve;
            import java.net.http.*;

            public class Service {
                record Question(int FIELD) {}
                record Answer(String text) {}
                static class Counter {
                    static int count;
                    Answer next(Question question) {
                        return new Answer(ProcessHandle.current().pid() + " " + System.identityHashCode(Serve.class) + " "
                                + (question.FIELD() + ++count));
                    }
                }

                // Executors do not load this class. A class that uses HttpClient would end them.
                static class Client {
                    static String post(java.net.URI route, String json) throws Exception {
                        var request = HttpRequest.newBuilder(route).header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(json));
                        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
                    }
                }

                public static void main(String[] words) throws Exception {
                    try (Mobula mobula = Mobula.connect(); Serve serve = Serve.on(mobula).http(0)) {
                        serve.deployment("counter", Counter.class).post("/next", Question.class, Counter::next).deploy(Counter::new);
                        IO.println(Client.post(serve.uri().resolve("/next"), "{\\"FIELD\\":" + words[0] + "}").split("\\"")[3]);
                    }
                }
            }
            """;

    private static TestCluster cluster;

    @TempDir
    private Path folder;

    /** The words that a program has printed. */
    private record Answer(long executor, String detail, int result) {}

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(1, "api.port=off");
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) cluster.close();
    }

    private static List<String> logged(String text) throws Exception {
        return Files.readAllLines(cluster.dir().resolve("logs/node-1.log")).stream()
                .filter(line -> line.contains(text))
                .toList();
    }

    /** Returns when the program's executor waits for the next job, or has exited. */
    private Answer run(ProcessBuilder program) throws Exception {
        int kept = logged("waits for the next job").size();
        Path errors = cluster.dir().resolve("errors");
        program.environment().put("MOBULA_DIR", cluster.dir().toString());
        program.environment().put("MOBULA_ADDRESS", cluster.nodes().getFirst().address());
        Process process = program.directory(folder.toFile())
                .redirectError(errors.toFile())
                .start();
        String[] words = process.inputReader().readAllAsString().strip().split(" ", -1);
        assertEquals(0, process.waitFor(), Files.readString(errors));
        var answer = new Answer(Long.parseLong(words[0]), words[1], Integer.parseInt(words[2]));
        while (isAlive(answer.executor) && logged("waits for the next job").size() == kept) Thread.sleep(20);
        return answer;
    }

    private static boolean isAlive(long pid) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
    }

    private static Answer keptAfter(Callable<Answer> program) throws Exception {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Answer answer = program.call();
            if (isAlive(answer.executor)) return answer;
        }
        throw new AssertionError(logged("is not kept"));
    }

    private Answer runJava(String file, String source, String argument) throws Exception {
        Files.writeString(folder.resolve(file), source);
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        return run(new ProcessBuilder(
                java.toString(), "-XX:TieredStopAtLevel=1", "-cp", TestCluster.CLASS_PATH, file, argument));
    }

    private Answer sweep(int base) throws Exception {
        return runJava("Search.java", SWEEP.replace("BASE", Integer.toString(base)), "");
    }

    private Answer callPython(String lateFile) throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("ml")).resolve("work.py"), FUNCTION);
        return runJava("Caller.java", CALLER, lateFile);
    }

    private Answer script(int base) throws Exception {
        Files.writeString(folder.resolve("main.py"), SCRIPT);
        Files.writeString(folder.resolve("model.py"), "BASE = " + base + "\nCALLS = []\n");
        var program = new ProcessBuilder("python3", "-B", "main.py");
        program.environment()
                .put(
                        "PYTHONPATH",
                        Path.of("../python/src/main/python").toRealPath().toString());
        return run(program);
    }

    @Test
    void anEditedSweepGetsTheSameLibrariesAndNewClassesOfItsOwn() throws Exception {
        Answer first = keptAfter(() -> sweep(10));
        assertEquals(12, first.result);
        assertEquals(new Answer(first.executor, first.detail, 202), sweep(200));
    }

    @Test
    void anEditedDeploymentGetsTheSameLibrariesAndReadsItsOwnJson() throws Exception {
        Answer first = keptAfter(() -> runJava("Service.java", SERVICE.replace("FIELD", "base"), "10"));
        assertEquals(11, first.result);
        assertEquals(
                new Answer(first.executor, first.detail, 201),
                runJava("Service.java", SERVICE.replace("FIELD", "start"), "200"));
    }

    @Test
    void aPythonFunctionSeesNoFileOfAnEarlierProgram() throws Exception {
        Answer first = keptAfter(() -> callPython(""));
        assertEquals(1, first.result);
        assertEquals(first, callPython(""));
    }

    @Test
    void slowHooksOfPythonAndJavaBothGetTheirTime() throws Exception {
        var _ = keptAfter(() -> callPython(""));
        var _ = callPython(folder.resolve("ended").toString());
        assertTrue(Files.exists(folder.resolve("ended")));
        assertTrue(Files.exists(folder.resolve("ended.java")));
    }

    @Test
    void anEditedScriptGetsTheSameExecutorAndNewPythonProcesses() throws Exception {
        Answer first = keptAfter(() -> script(10));
        assertEquals(11, first.result);
        assertFalse(isAlive(Long.parseLong(first.detail)), "the parent of the workers has ended");
        Answer second = script(200);
        assertEquals(first.executor, second.executor);
        assertNotEquals(first.detail, second.detail);
        assertEquals(201, second.result);
    }
}
