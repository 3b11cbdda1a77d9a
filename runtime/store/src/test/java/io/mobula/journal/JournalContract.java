package io.mobula.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The promises of {@link Journal}, for every implementation. Tests may share a journal: each has its own names. */
public abstract class JournalContract {
    private final String prefix = UUID.randomUUID() + "/";
    private final String a = prefix + "a";
    private final String b = prefix + "b";

    protected abstract Journal journal();

    /** Another session's view of the same journal. */
    protected abstract Journal other();

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    public static List<String> records(Journal journal, String name) {
        var all = new ArrayList<String>();
        for (var page = journal.read(name, 0); !page.isEmpty(); page = journal.read(name, all.size()))
            page.forEach(record -> all.add(text(record)));
        return all;
    }

    /** Appends the number of the stream's records to it, and returns that number. */
    public static long count(Journal journal, String name) {
        while (true) {
            Optional<Journal.Stream> now = journal.find(name);
            long next = now.map(Journal.Stream::records).orElse(0L);
            var step = new Transaction()
                    .expect(name, now.map(Journal.Stream::version).orElse(Journal.ABSENT))
                    .append(name, bytes("" + next));
            if (journal.write(step).join().isPresent()) return next;
        }
    }

    public static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private long commit(Transaction transaction) {
        return journal().write(transaction).join().orElseThrow();
    }

    @Test
    void changesAreThoseAfterATransactionWithTheNumberOfAllStreams() {
        long first = commit(new Transaction().append(a, bytes("1")).append(b, bytes("1")));
        long second = commit(new Transaction().append(b, bytes("2")));
        Journal.Changes changes = other().changes(prefix, "", first);
        assertEquals(
                List.of(b), changes.changed().stream().map(Journal.Stream::name).toList());
        assertEquals(2, changes.streams());
        assertEquals(Optional.empty(), changes.last());
        assertTrue(changes.lastTransaction() >= second);
        assertEquals(1, other().changes(prefix, a, second).streams());
    }

    /** With 1,000 streams or more, the journal answers from an index once it has examined them. */
    @Test
    void changesAmongManyStreamsAreTheSameInEverySearch() {
        var many = new Transaction();
        numbers(1_200).forEach(n -> many.append(prefix + "n" + n, bytes(n)));
        long first = commit(many);
        assertEquals(1_200, other().changes(prefix, "", first).streams());
        commit(new Transaction().append(prefix + "n7", bytes("")).delete(prefix + "n8"));
        commit(new Transaction().append(b, bytes("")).delete(prefix + "n9").append(prefix + "n9", bytes("")));
        commit(new Transaction().delete(prefix + "n10"));

        Journal.Changes changes = other().changes(prefix, "", first);

        assertEquals(
                List.of(b, prefix + "n7", prefix + "n9"),
                changes.changed().stream().map(Journal.Stream::name).toList());
        assertEquals(1_199, changes.streams());
        assertEquals(
                1_199, other().changes(prefix, "", Journal.ABSENT).changed().size());
    }

    @Test
    void aWatchOfAFolderEndsWithAChangeOrADeletionInIt() throws Exception {
        String folder = prefix.replace('/', '-') + "/";
        long before = commit(new Transaction().append(a, bytes("")));
        long created = commit(new Transaction().append(folder + "x/y", bytes("")));
        other().changedIn(folder, before).get(60, TimeUnit.SECONDS);

        CompletableFuture<Void> watch = other().changedIn(folder, created);
        commit(new Transaction().append(a, bytes("")));
        assertTrue(other().find(a).isPresent());
        assertFalse(watch.isDone());
        commit(new Transaction().delete(folder + "x/y"));
        watch.get(60, TimeUnit.SECONDS);
    }

    @Test
    void anotherSessionSeesAllPartsOfAnAnsweredTransaction() {
        var file = new SavedValue.File("ab".repeat(32), 1_000);
        long number = commit(new Transaction()
                .setHeader(a, bytes("head"))
                .append(a, bytes("one"))
                .append(b, bytes(""))
                .keep(a, List.of(file, file)));

        Journal.Stream found = other().find(a).orElseThrow();
        assertEquals(
                List.of(a, number, "head", 1L, 1_003L),
                List.of(found.name(), found.version(), text(found.header()), found.records(), found.sizeBytes()));
        assertEquals(List.of(""), records(other(), b));
        assertEquals(0, other().find(b).orElseThrow().header().length);
        commit(new Transaction().delete(a));
        assertEquals(Optional.empty(), other().find(a));
        assertEquals(List.of(), other().read(a, 0));
    }

    @Test
    void oneWrongVersionRefusesTheWholeTransaction() {
        long first = commit(new Transaction().append(a, bytes("one")));

        var late = new Transaction().append(b, bytes("two")).delete(a).expect(a, Journal.ABSENT);

        assertEquals(OptionalLong.empty(), other().write(late).join());
        assertEquals(first, journal().find(a).orElseThrow().version());
        assertEquals(Optional.empty(), journal().find(b));
    }

    @Test
    void aStreamThatIsCreatedAgainBeginsEmptyWithAHigherVersion() {
        long first = commit(new Transaction().setHeader(a, bytes("old")).append(a, bytes("old")));
        commit(new Transaction().delete(a).append(a, bytes("new")));

        assertTrue(other().find(a).orElseThrow().version() > first);
        assertEquals("", text(other().find(a).orElseThrow().header()));
        assertEquals(List.of("new"), records(other(), a));
    }

    @Test
    void transactionsOfOneThreadTakeEffectInTheirOrder() {
        numbers(5_000).stream()
                .map(n -> journal().write(new Transaction().append(a, bytes(n))))
                .toList()
                .forEach(CompletableFuture::join);

        assertEquals(numbers(5_000), records(other(), a));
    }

    @Test
    void listsInPagesByName() {
        var many = new Transaction().setHeader(prefix, bytes("before")).setHeader(b, bytes("after"));
        List<String> names = numbers(4_500).stream().map(a::concat).sorted().toList();
        names.reversed().forEach(name -> many.setHeader(name, bytes("")));
        commit(many);

        var listed = new ArrayList<String>();
        for (var page = other().list(a, ""); !page.isEmpty(); page = other().list(a, listed.getLast()))
            page.forEach(stream -> listed.add(stream.name()));
        assertEquals(names, listed);
        assertEquals(
                names, other().listAll(a).stream().map(Journal.Stream::name).toList());
        assertEquals(b, other().list(b, "").getFirst().name());
    }

    /** Readers save a request by taking a page that is not full for the last one. */
    @Test
    void aPageEndsEarlyOnlyWhenItIsFull() {
        var large = new Transaction();
        for (String n : numbers(30)) large.append(b, new byte[50_000]).setHeader(a + n, new byte[50_000]);
        commit(large);

        int full = Math.ceilDiv(Journal.PAGE_BYTES, 50_000);
        assertEquals(full, other().read(b, 0).size());
        assertEquals(full, other().list(a, "").size());
        assertEquals(30, other().listAll(a).size());
    }

    @Test
    void onlyOneOfTheWritersThatExpectAVersionSucceeds() {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 30; i++) {
                Journal journal = i % 2 == 0 ? journal() : other();
                threads.execute(() -> count(journal, a));
            }
        }
        assertEquals(numbers(30), records(journal(), a));
    }

    @Test
    void thousandsOfThreadsReadWhatTheyHaveWritten() {
        var seen = new AtomicInteger();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String n : numbers(2_000))
                threads.execute(() -> {
                    commit(new Transaction().append(a + n, bytes(n)));
                    if (records(other(), a + n).equals(List.of(n))) seen.incrementAndGet();
                });
        }
        assertEquals(2_000, seen.get());
    }

    @Test
    void aWatchEndsWithAChangeOrADeletion() {
        CompletableFuture<Void> created = other().changed(a, Journal.ABSENT);
        assertFalse(created.isDone());
        long version = commit(new Transaction().append(a, bytes("one")));
        created.join();
        other().changed(a, Journal.ABSENT).join();

        CompletableFuture<Void> deleted = other().changed(a, version);
        assertFalse(deleted.isDone());
        commit(new Transaction().delete(a));
        deleted.join();
    }

    @Test
    void acceptsTheLargestTransactionsAndRefusesBadArguments() {
        var large = new byte[Transaction.MOST_BYTES - 100];
        new Random(1).nextBytes(large);
        var first = journal().write(new Transaction().append(a, large));
        commit(new Transaction().append(a, large));
        first.join();
        assertArrayEquals(large, other().read(a, 1).getFirst());

        for (Transaction bad : List.of(
                new Transaction().append(a, large).append(a, new byte[100]),
                new Transaction().delete(""),
                new Transaction().delete("\ud800")))
            assertThrows(IllegalArgumentException.class, () -> journal().write(bad));
        assertThrows(IllegalArgumentException.class, () -> journal().read(a, -1));
        assertEquals(List.of(), journal().read(a, Long.MAX_VALUE));
    }
}
