package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.core.durable.CopyRules;
import io.mobula.core.message.DurableValue;
import io.mobula.journal.JournalContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The journal as two programs see it, after it has grown from one control node to three. */
@Tag("slow")
class JournalDriversProcessIT extends JournalContract {
    private static LocalCluster cluster;
    private static Mobula first;
    private static Mobula second;

    @BeforeAll
    @Timeout(240)
    static void start() throws Exception {
        cluster = LocalCluster.start(3, List.of(LocalCluster.WITHOUT_EXECUTORS, "control.node-timeout=30 s"));
        first = cluster.connect();
        second = cluster.connect();
        count(RunStorage.of(first).journal(), "early");
        CommandLine.run(cluster, 0, "cluster", "control", "add", "node-2", "node-3");
    }

    @AfterAll
    static void stop() throws IOException {
        if (first != null) first.close();
        if (second != null) second.close();
        if (cluster != null) cluster.close();
    }

    @Override
    protected Journal journal() {
        return RunStorage.of(first).journal();
    }

    @Override
    protected Journal other() {
        return RunStorage.of(second).journal();
    }

    @Test
    void aTaskInANodeSeesRecordsFromBeforeTheChange() {
        var records = second.submit(
                () -> RunStorage.of(Mobula.current()).journal().read("early", 0).size());

        assertEquals(1, records.get(LocalCluster.LIMIT));
    }

    @Test
    void aLostCopyOfAKeptFileIsReplaced() throws Exception {
        SavedValue value = RunStorage.of(first).save(new byte[1 << 20], "the input");
        journal().write(new Transaction().keep("run", value.files())).get();
        Function<String, Path> copy = node -> cluster.dir()
                .resolve("nodes", node, "durable", value.files().getFirst().sha256());
        var durable = new DurableValue(
                value.files().getFirst().sha256(), value.files().getFirst().sizeBytes());
        // The home of the programs, node-1, stays.
        String keeper = Collections.max(CopyRules.keepers(durable, List.of("node-1", "node-2", "node-3")));
        Until.holds("the keeper has a copy", LocalCluster.LIMIT, () -> Files.exists(copy.apply(keeper)));

        Files.delete(copy.apply(keeper));
        cluster.replace(keeper);

        Until.holds("the copy is back", LocalCluster.LIMIT, () -> Files.exists(copy.apply(keeper)));
    }
}
