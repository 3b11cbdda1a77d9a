package io.mobula.session.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.api.spi.RunStorage;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cluster.LocalCluster;
import io.mobula.cluster.Until;
import io.mobula.code.Sha256;
import io.mobula.journal.Erasure;
import io.mobula.journal.FolderJournal;
import io.mobula.session.state.StateStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** KEY-16 and JRN-15. Marks with yesterday's time stand for the days that pass. */
@Timeout(600)
class DeletedKeysProcessIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int PAGES = 30;

    /** It is computed, so that the saved code lacks it. Kryo changes the last character of a text. */
    private static final String PERSON = "person-" + Long.toHexString(Long.MAX_VALUE / 7_919) + "!";

    @TempDir
    private Path folder;

    /** It has all lambdas that travel, because the code of a job cannot load the classes of the runtime. */
    static final class Diary implements Restorable<String> {
        private final Map<String, String> pages = ActorContext.current().savedMap("pages");
        private String title = "";

        static ActorsByKey<Diary> define(Mobula mobula) {
            return mobula.byKey(Diary.class, "diaries").define(_ -> new Diary());
        }

        /** Returns the number of pages. */
        static int write(ActorsByKey<Diary> diaries, String key) {
            return diaries.of(key)
                    .call(diary -> {
                        diary.title = key;
                        diary.pages.put("page " + diary.pages.size(), key + " ".repeat(50_000));
                        return diary.pages.size();
                    })
                    .get();
        }

        @Override
        public String snapshot() {
            return title;
        }

        @Override
        public void restore(String saved) {
            title = saved;
        }
    }

    @Test
    void noFileOfTheShardHasADeletedKey() throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            deleteAndLetTwoDaysPass(mobula);
            Until.value(
                    "the journal lacks the key",
                    LIMIT,
                    this::filesWithPerson,
                    files -> files.stream().noneMatch(file -> file.toString().endsWith(".segment")));
            List<String> left = filesWithPerson().stream()
                    .map(file -> file.getFileName().toString())
                    .toList();
            assertTrue(((FolderJournal) RunStorage.of(mobula).wholeJournal())
                    .keptFiles().stream().noneMatch(kept -> left.contains(kept.sha256())));
        }
    }

    @Test
    @Tag("slow")
    void noFileOfTheClusterHasADeletedKey() throws Exception {
        List<String> settings = List.of("executor.spares=0", "control.node-timeout=30 s", "durable.unclaimed=1 minute");
        try (var cluster = LocalCluster.start(new ClusterFolder(folder), 3, 3, settings);
                Mobula mobula = Mobula.connect(cluster.options())) {
            deleteAndLetTwoDaysPass(mobula);
            Until.value("no file has the key", LIMIT, this::filesWithPerson, List::isEmpty);
        }
    }

    private void deleteAndLetTwoDaysPass(Mobula mobula) throws Exception {
        ActorsByKey<Diary> diaries = Diary.define(mobula);
        var storage = (StateStorage) RunStorage.of(mobula);
        Definition definition = Definition.find(storage.journal(), new GroupName("default", "diaries"))
                .orElseThrow();
        var shard = new StoredShard(storage, definition, GroupName.shardOf(PERSON, definition.shards()));
        String neighbour = Stream.iterate("n", key -> key + "n")
                .filter(key -> GroupName.shardOf(key, definition.shards()) == shard.index())
                .findFirst()
                .orElseThrow();
        for (int page = 0; page < PAGES; page++)
            for (String key : List.of(PERSON, neighbour)) Diary.write(diaries, key);
        diaries.of(PERSON).delete().get();
        assertEquals(1, marks(shard));
        assertTrue(filesWithPerson().stream()
                .anyMatch(file -> Sha256.isName(file.getFileName().toString())));

        long yesterday = System.currentTimeMillis() - Erasure.INTERVAL.toMillis();
        var marked = shard.change((_, changes) -> {
            DeletedKeys.addMark(yesterday, changes);
            return true;
        });
        assertTrue(marked.isPresent());
        Diary.write(diaries, neighbour); // starts the shard's next life
        Until.holds("the shard is rewritten", LIMIT, () -> marks(shard) == 0);

        storage.wholeJournal().write(new Erasure(yesterday, 0).transaction()).get();
        assertEquals(PAGES + 2, Diary.write(diaries, neighbour));
    }

    private static long marks(StoredShard shard) {
        return shard.read().withPrefix(KeyEntries.DELETION_MARKS).count();
    }

    private List<Path> filesWithPerson() throws IOException {
        while (true) {
            try (Stream<Path> files = Files.walk(folder)) {
                return files.filter(Files::isRegularFile)
                        .filter(this::hasPerson)
                        .toList();
            } catch (UncheckedIOException failure) {
                if (!(failure.getCause() instanceof NoSuchFileException)) throw failure;
            }
        }
    }

    private boolean hasPerson(Path file) {
        try {
            return Files.readString(file, ISO_8859_1).contains(PERSON.replace("!", ""));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
