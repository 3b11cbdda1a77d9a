package io.mobula.run.refresh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.log.Counter;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.Streams;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.partition.Periods;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.refresh.RefreshRequest.Selection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefreshPlanTest {
    private static final LocalDate MONDAY = LocalDate.of(2026, 3, 2);
    private static final long THURSDAY_NOON =
            Instant.parse("2026-03-05T12:00:00Z").toEpochMilli();
    private static final Optional<PartitionSet> DAYS = periods(Periods.Unit.DAYS);

    private FolderJournal folder;
    private RecordJournal journal;

    @BeforeEach
    void open(@TempDir Path path) {
        folder = FolderJournal.open(path);
        journal = RecordJournal.ofPrivate(folder);
    }

    @AfterEach
    void close() {
        folder.close();
    }

    private static Optional<PartitionSet> periods(Periods.Unit unit) {
        return Optional.of(new Periods(unit, MONDAY, Optional.empty(), ZoneOffset.UTC));
    }

    private static AssetRecipe recipe(String asset, Optional<PartitionSet> partitions, String... inputs) {
        return new AssetRecipe(
                asset,
                asset,
                partitions,
                Stream.of(inputs).collect(Collectors.toMap(name -> name, _ -> InputMapping.MATCHING)));
    }

    private void register(AssetRecipe... recipes) {
        var change = new Transaction();
        RecipeStore.set(change, "job", new RecipeStore.Recipes(List.of(recipes), ProjectDigests.NONE));
        journal.commit(change);
    }

    private static RefreshRequest request(String asset, Selection selection) {
        return new RefreshRequest(List.of(asset), selection, Optional.empty(), 1);
    }

    private RefreshPlan plan(String asset, Selection selection) {
        return new RefreshPlan(journal, request(asset, selection), THURSDAY_NOON);
    }

    private static List<String> names(RefreshPlan plan) {
        return plan.jobs().stream().map(RefreshJob::toString).toList();
    }

    @Test
    void eachNeededAssetOfARandomGraphIsMadeOnceAndAfterItsInputs() {
        for (int seed = 0; seed < 20; seed++) {
            var random = new Random(seed);
            var recipes = new ArrayList<AssetRecipe>();
            for (int n = 0; n < 10; n++)
                recipes.add(recipe(
                        "a" + n,
                        Optional.empty(),
                        IntStream.rangeClosed(0, n)
                                .filter(_ -> random.nextInt(3) == 0)
                                .mapToObj(input -> "a" + input)
                                .toArray(String[]::new)));
            register(recipes.toArray(AssetRecipe[]::new));
            var needed = new TreeSet<>(Set.of("a9"));
            for (AssetRecipe recipe : recipes.reversed())
                if (needed.contains(recipe.asset()))
                    needed.addAll(recipe.inputs().keySet());

            List<String> order = names(plan("a9", Selection.ALL));

            assertEquals(List.copyOf(needed), order.stream().sorted().toList(), "seed " + seed);
            for (AssetRecipe recipe : recipes)
                for (String input : recipe.inputs().keySet())
                    assertTrue(
                            !needed.contains(recipe.asset()) || order.indexOf(input) <= order.indexOf(recipe.asset()),
                            "seed " + seed);
        }
    }

    @Test
    void aWeekThatIsUnderWayIsNotMadeFromTheDaysThatHaveEnded() {
        register(recipe("daily", DAYS), recipe("weekly", periods(Periods.Unit.WEEKS), "daily"));
        assertEquals(List.of(), names(plan("weekly", Selection.ALL)));

        RefreshPlan forced = plan("weekly", new Selection(Optional.empty(), Optional.empty(), List.of("2026-03-02")));
        assertEquals(
                List.of("daily[2026-03-02]", "daily[2026-03-03]", "daily[2026-03-04]", "weekly[2026-03-02]"),
                names(forced));
        assertEquals(
                Map.of("job/weekly\t2026-03-02", "its input daily[2026-03-05] is missing, and cannot be made now"),
                forced.obstacles(Set.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "unknown,false,No registered graph produces asset 'unknown'",
        "report,false,is made from itself",
        "egg,true,Asset egg has no partitions by time"
    })
    void anImpossibleRequestIsRefused(String asset, boolean hasDates, String expected) {
        register(
                recipe("egg", Optional.empty(), "hen"),
                recipe("hen", Optional.empty(), "egg"),
                recipe("report", Optional.empty(), "hen"));
        var selection = new Selection(Optional.of(MONDAY).filter(_ -> hasDates), Optional.empty(), List.of());
        String message = assertThrows(IllegalArgumentException.class, () -> plan(asset, selection))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void theLatestTwoHundredRefreshesStayAndSoDoLiveAndRecentOnes() {
        register(recipe("daily", DAYS));
        var store = new RefreshStore(journal);
        var earlier = new Transaction();
        for (int n = 1; n <= 203; n++) {
            long startedMillis =
                    THURSDAY_NOON - Duration.ofHours(n == 3 ? 1 : 3).toMillis();
            RecordJournal.setHeader(
                    earlier,
                    RefreshStore.stream("refresh-" + n),
                    RefreshProgress.begin("daily", startedMillis, n == 1 ? 1 : 0, List.of()));
        }
        journal.commit(RecordJournal.setHeader(earlier, Streams.SETTING.of("refresh-number"), new Counter(203)));

        String id = journal.transact(
                change -> store.add(change, request("daily", Selection.ALL), plan("daily", Selection.ALL), Set.of()));

        assertEquals("refresh-204", id);
        assertEquals(
                IntStream.rangeClosed(1, 204)
                        .filter(n -> n != 2)
                        .mapToObj(n -> "refresh-" + n)
                        .toList()
                        .reversed(),
                store.list().stream().map(RefreshStore.Stored::id).toList());
        for (String one : List.of("refresh-1", "refresh-2", "refresh-3")) store.cancel(one);
        assertEquals(
                RefreshProgress.State.CANCELLED,
                store.find("refresh-1").orElseThrow().progress().state());
        assertEquals(Optional.empty(), store.find("refresh-2"));
        assertEquals(
                RefreshProgress.State.SUCCEEDED,
                store.find("refresh-3").orElseThrow().progress().state());
    }
}
