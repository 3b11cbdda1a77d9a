package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.workflow.Assets;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rows that {@code $partition} picks, and the zone of a step's SQL. */
class TableStepTimesTest extends FormatFixture {
    private static final String BERLIN = "Europe/Berlin";

    /** One row for each hour of five months in Berlin, with its time in each type. */
    private static final String HOURS = """
            SELECT instant, timezone('Europe/Berlin', instant) AS wall, wall::DATE AS day, wall::TIMESTAMP_NS AS nanos,
              instant::TIMESTAMPTZ_NS AS zoned_nanos, instant::VARCHAR AS instant_text, day::VARCHAR AS day_text
            FROM range(TIMESTAMPTZ '2025-01-01 00:00:00+00', TIMESTAMPTZ '2025-06-01 00:00:00+00', INTERVAL 1 HOUR) t(instant)""";

    private static final List<String> TIMES = List.of("instant", "wall", "day", "nanos", "zoned_nanos");

    /** The tests share one journal, so each has its own assets. */
    private static int workflows;

    private String run(String zone, String keys, String partitions) throws InterruptedException {
        parquet("hours.parquet", HOURS);
        String id = Integer.toString(workflows++);
        String file = """
                name: timesID
                zone: "%s"
                catalog: {assets: {hoursID: hours.parquet, outID: {path: "outID%s", format: csv}}}
                steps:
                  pick:
                    table: {read: hoursID, %s}
                    retry: 0
                    produces: {asset: outID%s}
                """.formatted(
                        zone,
                        partitions.isEmpty() ? "" : "/{partition}",
                        keys,
                        partitions.isEmpty() ? "" : ", partitions: " + partitions);
        Workflows.on(mobula).register(WorkflowFile.load(Path.of(save("times.yaml", file.replace("ID", id)))));
        var status = Assets.on(mobula).refresh("out" + id);
        return status.jobs().made() > 0 ? text(TableAssets.read("out" + id)) : status.toString();
    }

    /** Each way to pick the rows of the period must give exactly its hours. */
    private void assertHours(int hours, String first, String partitions) throws InterruptedException {
        var tests = new ArrayList<>(List.of(
                "instant_text = $partition",
                "day_text = $partition",
                "instant::DATE = $partition",
                "NOT instant NOT IN ($partition)",
                "instant IS NOT DISTINCT FROM $partition",
                "CASE wall WHEN $partition THEN true ELSE false END",
                "NOT $partition <> day"));
        for (String time : TIMES) {
            tests.add(time + " = $partition");
            tests.add(time + " IN ($partition, $partition_start)");
            tests.add(time + " >= $partition_start AND $partition_end > " + time);
        }
        tests.add("nanos BETWEEN $partition_start AND $partition_end AND wall <> $partition_end");
        String picks =
                String.join(", ", tests.stream().map(test -> "(" + test + ")").toList());

        assertEquals(
                "[[" + hours + ", " + first + " 00:00:00, true]]",
                run(
                        BERLIN,
                        "add: {picks: '[" + picks
                                + "]'}, where: list_bool_or(picks), compute: {n: count(*), first: min(wall), agree: bool_and(list_bool_and(picks))}",
                        partitions));
    }

    @Test
    void everyTypeOfTimePicksTheWholePeriod() throws InterruptedException {
        assertHours(23, "2025-03-30", "{days: 2025-03-30, until: 2025-03-30}");
        assertHours(7 * 24, "2025-03-03", "{weeks: 2025-03-03, until: 2025-03-09}");
        assertHours(31 * 24 - 1, "2025-03-01", "{months: 2025-03, until: 2025-03-31}");
    }

    @Test
    void aKeyStillEqualsItsOwnText() throws InterruptedException {
        assertEquals(
                "[[672, 2025-02]]",
                run(
                        BERLIN,
                        "where: \"strftime(day, '%Y-%m') = $partition\", compute: {n: count(*), key: min($partition)}, sort: key = $partition",
                        "{months: 2025-02, until: 2025-02-28}"));
    }

    @Test
    void sqlRunsInTheZoneOfThePartitionsOrElseOfTheFile() throws InterruptedException {
        String first = "compute: {h: 'strftime(min(instant), ''%H:%M'')'}";

        assertEquals("[[01:00]]", run(BERLIN, first, ""));
        assertEquals("[[05:30]]", run("+05:30", first, ""));
        assertEquals(
                "[[00:00]]",
                run(
                        BERLIN,
                        "where: instant = $partition, " + first,
                        "{days: 2025-03-04, until: 2025-03-04, zone: Asia/Tokyo}"));
    }

    @Test
    void anInstantBeforeStandardTimeIsWrittenExactly() throws InterruptedException {
        assertEquals(
                "[[1800-01-01 00:00:00+00]]",
                run(BERLIN, "compute: {t: \"min('1800-01-01 00:00:00+00'::TIMESTAMPTZ)\"}", ""));
    }
}
