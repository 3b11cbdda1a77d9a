package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A step gets the data that it declares, or fails before its body runs. */
class StepInputsTest extends OneSession {
    private static final LocalDate FIRST = LocalDate.of(2026, 3, 1);
    private static final Partitions DAYS = Partitions.days(FIRST, ZoneOffset.UTC);
    private static final Partitions REGIONS = Partitions.named("north", "south");

    @TempDir
    private Path folder;

    private Workflows onDay(int day) {
        return workflows.scheduledFor(FIRST.plusDays(day - 1).atStartOfDay(ZoneOffset.UTC));
    }

    private static Arguments misfit(String expected, UnaryOperator<CodeTask> declare) {
        return Arguments.of(expected, declare.apply(Steps.INSTANCE.task("step")));
    }

    static Stream<Arguments> misfits() {
        return Stream.of(
                misfit(
                        "are names north, south, and the run has no partition",
                        step -> step.produces(Asset.named("a").partitions(REGIONS))),
                misfit(
                        "and the run is scheduled for 2026-03-02T00:00:00Z",
                        step -> step.produces(Asset.named("b").partitions(DAYS.until(FIRST)))),
                misfit("it produces asset 'known' as a whole, but that has partitions", step -> step.produces("known")),
                misfit(
                        "it reads a window of asset 'plain', which has no partitions by time",
                        step -> step.reads("plain", PartitionMapping.last(2))),
                misfit(
                        "it reads partition known[2026-03-02], which has no version",
                        step -> step.reads("known").produces(Asset.named("c").partitions(DAYS))),
                misfit(
                        "it reads partition known[2026-02-24], but that asset has only the days from 2026-03-01",
                        step -> step.reads("known")
                                .produces(Asset.named("e")
                                        .partitions(Partitions.weeks(FIRST.minusDays(5), ZoneOffset.UTC)))),
                misfit(
                        "the partitions of asset 'known' (days from 2026-03-01 (UTC)) reach beyond its own period",
                        step -> step.reads("known")
                                .produces(Asset.named("f").partitions(Partitions.days(FIRST, ZoneOffset.ofHours(9))))),
                misfit(
                        "it reads asset 'dated' with a mapping, but no partitions are declared",
                        step -> step.reads("dated", PartitionMapping.last(2))
                                .produces(Asset.named("d").partitions(DAYS))));
    }

    @ParameterizedTest
    @MethodSource("misfits")
    void aStepWhosePartitionsDoNotFitNeverRuns(String expected, CodeTask step) {
        assets.record(Asset.named("known").partitions(DAYS), "2026-03-01", _ -> {});
        Trace trace = Trace.in(folder);
        Workflow<Void, Long> workflow = Workflow.durable("misfit", (_, _) -> step.run(() -> trace.note("ran")));
        Catalog catalog = Catalog.at(folder.toString()).with("dated", AssetLocation.of("{partition}.txt"));
        assertContains(expected, failure(onDay(2).start(workflow.catalog(catalog), null)));
        assertEquals(List.of(), trace.words());
    }

    @Test
    void aWindowReadsTheFilesOfItsDaysAndRecordsThoseThatHaveChanged() throws IOException {
        for (int day = 1; day <= 3; day++) Files.writeString(folder.resolve("2026-03-0" + day + ".txt"), "day" + day);
        assets.record(Asset.named("raw").partitions(DAYS), "2026-03-01", _ -> {});
        Workflow<Void, String> joining = Workflow.<Void, String>durable(
                        "window",
                        (w, _) -> w.task("join")
                                .reads("raw", PartitionMapping.last(2))
                                .produces(Asset.named("joined").partitions(DAYS))
                                .run(() -> {
                                    var texts = new ArrayList<String>();
                                    for (AssetLocation input : Catalog.inputs("raw"))
                                        texts.add(Files.readString(input.file()));
                                    return String.join(" ", texts);
                                }))
                .catalog(Catalog.at(folder.toString()).with("raw", AssetLocation.of("{partition}.txt")));
        assertEquals("day2 day3", onDay(3).start(joining, null).result());

        Files.writeString(folder.resolve("2026-03-02.txt"), "corrected");

        assertEquals("corrected day3", onDay(3).start(joining, null).result());
        assertEquals(2, assets.versions("raw", "2026-03-02").size());
        assertEquals(1, assets.versions("raw", "2026-03-03").size());
        assertContains(
                "there is no file at " + folder.resolve("2026-03-04.txt"), failure(onDay(4).start(joining, null)));
    }

    @Test
    void aStepThatAppendsToItsOwnPartitionMakesItFirstAndKeepsLinesFromOutside() throws IOException {
        Workflow<Void, Void> appending = Workflow.<Void, Void>define(
                        "append",
                        (w, _) -> w.task("append")
                                .reads("log")
                                .produces(Asset.named("log").partitions(DAYS))
                                .run(() -> {
                                    Path file = Catalog.output("log").file();
                                    Files.writeString(
                                            file, (Files.exists(file) ? Files.readString(file) : "") + "step ");
                                }))
                .catalog(Catalog.at(folder.toString()).with("log", AssetLocation.of("{partition}.txt")));
        Path file = folder.resolve("2026-03-01.txt");
        onDay(1).start(appending, null).result();
        Files.writeString(file, Files.readString(file) + "person ");
        onDay(1).start(appending, null).result();
        assertEquals("step person step ", Files.readString(file));
        assertEquals(
                List.of("append-2", "append-1"),
                assets.versions("log", "2026-03-01").stream()
                        .map(made -> made.producer().orElseThrow().run())
                        .toList());
    }

    @Test
    void aRefreshFailsIfItsStepWasSkipped() throws InterruptedException {
        workflows.register(Workflow.define(
                "skipping",
                Void.class,
                (w, _) -> w.task("make").when(() -> false).produces("never").run(() -> 1)));
        RefreshStatus status = assets.refresh("never");
        assertEquals(RefreshStatus.State.FAILED, status.state());
        assertEquals(List.of("never: run skipping-1 has skipped its step"), status.problems());
    }

    @Test
    void aRefreshDoesNotGiveTheResultOfOneDayToAWholeWeek() throws InterruptedException {
        LocalDate first = LocalDate.of(2020, 3, 2);
        workflows.register(Workflow.define("mixed", Void.class, (w, _) -> {
            Out<Integer> day = w.task("day")
                    .produces(Asset.named("perDay")
                            .partitions(Partitions.days(first, ZoneOffset.UTC).until(first.plusDays(6))))
                    .run(() -> 1);
            return w.task("week")
                    .produces(Asset.named("perWeek")
                            .partitions(Partitions.weeks(first, ZoneOffset.UTC).until(first)))
                    .run(() -> day.get());
        }));
        RefreshStatus status = assets.refresh("perWeek");
        assertContains("which is that of only one partition", status.problems().toString());
        assertEquals(List.of(), assets.versions("perWeek", "2020-03-02"));
    }
}
