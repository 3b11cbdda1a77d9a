package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.submit.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A JVM that runs {@link LedgerCaller#main}, and the thread that adds its output to a history. */
record LedgerProgram(Process process, Thread reader) {
    private static final Path SOURCES = Path.of("src/test/java/io/mobula/cluster");

    /** @param change edits the source of {@link Ledger} */
    static Path build(Path jar, UnaryOperator<String> change) throws IOException {
        return Jars.compile(
                jar,
                Optional.empty(),
                Map.of(
                        "Ledger", change.apply(Files.readString(SOURCES.resolve("Ledger.java"))),
                        "LedgerCaller", Files.readString(SOURCES.resolve("LedgerCaller.java"))));
    }

    static List<String> command(Path jar, List<String> arguments) {
        return Product.with(jar).running(LedgerCaller.class.getName(), arguments);
    }

    static LedgerProgram start(List<String> command, LedgerHistory history) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        Thread reader = Thread.ofPlatform()
                .daemon()
                .start(() -> process.inputReader().lines().forEach(history::add));
        return new LedgerProgram(process, reader);
    }

    void awaitEnd() throws InterruptedException {
        assertTrue(reader.join(LocalCluster.LIMIT.multipliedBy(2)), "the program ends");
    }
}
