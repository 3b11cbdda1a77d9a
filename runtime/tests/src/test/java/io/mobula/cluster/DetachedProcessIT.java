package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.submit.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a detached actor after its program has died. The program's home node and the actor's node die too, and then a
 * program with different code calls the actor.
 */
@Tag("slow")
class DetachedProcessIT {
    private static final String BOARD = """
        import io.mobula.api.*;

        public class Board implements Restorable<Long> {
            public interface Step extends java.io.Serializable {
                long on(long count);
            }

            private long count;

            public long add() {
                return ++count;
            }

            public long take(Step step) {
                count = step.on(count);
                return count;
            }

            /** Computes the result in a nested task, on any node. */
            public long twice() {
                long now = count;
                return Mobula.current().submit(() -> Mobula.current().submit(() -> 2 * now).get()).get();
            }

            public String life() {
                return TaskContext.current().node() + " " + ActorContext.current().restarts();
            }

            @Override
            public Long snapshot() {
                return count;
            }

            @Override
            public void restore(Long state) {
                count = state;
            }
        }
        """;

    /**
     * A program that starts a detached actor and waits to be killed. The actor is neither on the control node nor on
     * the program's home node.
     */
    private static final String STARTER = """
        import io.mobula.api.*;
        import java.nio.file.*;

        public class Starter {
            public static void main(String[] arguments) throws Exception {
                Mobula mobula = Mobula.connect(ConnectOptions.to(arguments[0]).withDirectory(Path.of(arguments[1])));
                long start = 10;
                for (int i = 0; ; i++) {
                    ActorHandle<Board> board = mobula.actor().name("board-" + i).cpus(1).maxRestarts(-1).detached().start(() -> {
                        Board made = new Board();
                        made.restore(start);
                        return made;
                    });
                    if (!board.call(Board::life).get().startsWith("node-2 ")) continue;
                    board.call(Board::add).get();
                    board.call(Board::add).get();
                    for (int other = 0; other < i; other++) mobula.find(Board.class, "board-" + other).orElseThrow().stop().get();
                    System.out.println(board.name().orElseThrow());
                    System.out.println("waits");
                    Thread.sleep(600_000);
                }
            }
        }
        """;

    private static final String VISITOR = """
        import io.mobula.api.*;
        import io.mobula.api.error.*;
        import java.nio.file.*;

        public class Visitor {
            record Tenfold(long plus) implements Board.Step {
                public long on(long count) {
                    return count * 10 + plus;
                }
            }

            record Note(String text, long count) {}

            static class Refusal extends RuntimeException {
                final long count;

                Refusal(long count) {
                    super("refused at " + count);
                    this.count = count;
                }
            }

            public static void main(String[] arguments) throws Exception {
                try (Mobula mobula = Mobula.connect(ConnectOptions.to(arguments[0]).withDirectory(Path.of(arguments[1])))) {
                    ActorHandle<Board> board = mobula.find(Board.class, arguments[2]).orElseThrow();
                    System.out.println("life " + board.call(Board::life).get());
                    System.out.println("reference " + board.call(Board::add).get());
                    long plus = 5;
                    System.out.println("lambda " + board.call(b -> b.take(new Tenfold(plus))).get());
                    System.out.println("result " + board.call(b -> new Note("now", b.add())).get());
                    try {
                        board.run(b -> {
                            throw new Refusal(b.add());
                        }).get();
                    } catch (MobulaException e) {
                        System.out.println("exception " + e.cause(Refusal.class).orElseThrow().count);
                    }
                    for (int i = 0; i < 12; i++)
                        if (board.call(Board::twice).get() != 274) throw new AssertionError(i);
                    System.out.println("tasks done");
                    board.stop().get();
                    System.out.println("gone " + mobula.find(Board.class, arguments[2]).isEmpty());
                }
            }
        }
        """;

    /** A program that finds its actor, or starts it. */
    private static final String TALLY = """
        import io.mobula.api.*;
        import java.nio.file.*;

        public class Tally {
            static class Counter {
                private int count = START;
            }

            static void refused(String what, Runnable lookUp) {
                try {
                    lookUp.run();
                } catch (io.mobula.api.error.CodeException refusal) {
                    System.out.println(what + " " + refusal.code());
                }
            }

            public static void main(String[] arguments) throws Exception {
                try (Mobula mobula = Mobula.connect(ConnectOptions.to(arguments[0]).withDirectory(Path.of(arguments[1])))) {
                    ActorBuilder tally = mobula.actor().name("tally").detached();
                    if (arguments.length > 2) {
                        refused("find", () -> mobula.find(Counter.class, "tally"));
                        refused("getOrStart", () -> tally.getOrStart(Counter.class, Counter::new));
                        mobula.find(Object.class, "tally").orElseThrow().stop().get();
                    }
                    mobula.find(Counter.class, "tally");
                    ActorHandle<Counter> counter = tally.getOrStart(Counter.class, Counter::new);
                    int times = 2;
                    System.out.println(counter.call(c -> c.count += STEP).get());
                    System.out.println(counter.call(c -> c.count += STEP * times).get());
                    if (arguments.length > 2) counter.stop().get();
                    else counter.send(c -> { Thread.sleep(300); c.count += 1000; });
                }
            }
        }
        """;

    private static final String HOME = "node-3";

    @TempDir
    private static Path folder;

    /** Starts a driver that has only Mobula and this jar on its class path. */
    private static Process run(Path jar, String main, List<String> arguments, Path output) throws IOException {
        return new ProcessBuilder(Product.with(jar).running(main, arguments))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private static String address(LocalCluster cluster, String node) {
        return cluster.state().nodes().stream()
                .filter(candidate -> candidate.name().equals(node))
                .findFirst()
                .orElseThrow()
                .address();
    }

    @Test
    void aDetachedActorRestartsWithoutItsProgramAndServesAnother(LocalCluster cluster) throws Exception {
        Path first = Jars.compile(
                folder.resolve("starter.jar"), Optional.empty(), Map.of("Board", BOARD, "Starter", STARTER));
        Path second = Jars.compile(
                folder.resolve("visitor.jar"), Optional.empty(), Map.of("Board", BOARD, "Visitor", VISITOR));
        Path said = folder.resolve("starter.log");
        Process starter = run(
                first, "Starter", List.of(address(cluster, HOME), cluster.dir().toString()), said);
        try {
            Until.holds("the actor is there", LocalCluster.LIMIT, () -> {
                String now = Files.readString(said);
                if (!starter.isAlive()) throw new AssertionError(now);
                return now.contains("waits\n");
            });
        } finally {
            starter.destroyForcibly().onExit().join();
        }
        String name = Files.readAllLines(said).reversed().get(1);
        Until.holds(
                "its program is over",
                LocalCluster.LIMIT,
                () -> cluster.status("node-1").drivers().isEmpty());
        // Kill the home node, which has all of the code, and then the actor's node.
        for (String node : List.of(HOME, "node-2")) cluster.replace(node);

        Path answered = folder.resolve("visitor.log");
        Process visitor = run(
                second, "Visitor", List.of(cluster.addresses(), cluster.dir().toString(), name), answered);
        assertTrue(visitor.waitFor(90, TimeUnit.SECONDS));
        List<String> lines = Files.readAllLines(answered);
        assertEquals(7, lines.size(), () -> String.join("\n", lines));
        assertTrue(lines.get(0).startsWith("life ") && lines.get(0).endsWith(" 1"), lines.get(0));
        assertEquals(
                List.of(
                        "reference 13",
                        "lambda 135",
                        "result Note[text=now, count=136]",
                        "exception 137",
                        "tasks done",
                        "gone true"),
                lines.subList(1, lines.size()));
    }

    @Test
    void callsFromANewBuildOfTheProgramRunTheNewCodeAndAnEditedActorIsRefused(LocalCluster cluster) throws Exception {
        assertEquals(List.of("1", "3"), tally(cluster, 1, 0));
        assertEquals(List.of("1013", "1033"), tally(cluster, 10, 0));
        assertEquals(
                List.of("find CODE_MISMATCH", "getOrStart CODE_MISMATCH", "105", "305"),
                tally(cluster, 100, 5, "replace"));
    }

    private static List<String> tally(LocalCluster cluster, int step, int start, String... more) throws Exception {
        String name = "tally-" + step;
        Path jar = Jars.compile(
                folder.resolve(name + ".jar"),
                Optional.empty(),
                Map.of("Tally", TALLY.replace("STEP", String.valueOf(step)).replace("START", String.valueOf(start))));
        var arguments =
                new ArrayList<>(List.of(cluster.addresses(), cluster.dir().toString()));
        arguments.addAll(List.of(more));
        Path said = folder.resolve(name + ".log");
        assertTrue(run(jar, "Tally", arguments, said).waitFor(90, TimeUnit.SECONDS));
        return Files.readAllLines(said);
    }
}
