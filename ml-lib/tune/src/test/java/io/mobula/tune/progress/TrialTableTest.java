package io.mobula.tune.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.tune.progress.TrialRow.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Selects and sorts the rows of four trials. */
class TrialTableTest {
    private static final List<TrialRow> ROWS = List.of(
            row(0, "COMPLETED", OptionalDouble.of(0.9), "", Map.of("depth", 10L, "model", "Forest", "deep", true)),
            row(1, "FAILED", OptionalDouble.empty(), "Out of Memory", Map.of("depth", "auto", "model", "a=b:c")),
            row(2, "COMPLETED", OptionalDouble.of(-0.5), "", Map.of("depth", 9.0, "model", "tree", "deep", false)),
            row(3, "RUNNING", OptionalDouble.of(0.9), "", Map.of("model", "10")));

    private static TrialRow row(
            int number, String status, OptionalDouble value, String cause, Map<String, Object> config) {
        return new TrialRow(
                number,
                "trial-" + number,
                status,
                cause.isEmpty() ? Stage.ENDED : Stage.FAILED,
                10 * number,
                value,
                number == 1 ? 2 : 1,
                number == 1 ? List.of("cpu-a", "GPU-b") : List.of("cpu-a"),
                Duration.ofMillis(1_500L * number),
                cause,
                config,
                value.isPresent() ? Map.of("loss", 1 - value.getAsDouble()) : Map.of());
    }

    private static String numbers(List<TrialRow> rows) {
        return rows.stream().map(row -> Integer.toString(row.number())).collect(Collectors.joining());
    }

    private static String selected(List<String> where, String text) {
        return numbers(ROWS.stream().filter(new TrialFilter(where, text)).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status=COMPLETED                         | 02
            status=completed                         | ''
            status=FAILED status=RUNNING             | 13
            status=COMPLETED value:0..               | 0
            value:0.9..0.9                           | 03
            value:..0                                | 2
            value:-1..-0.5 value:0.5..               | 023
            value:..                                 | 023
            config.depth=9                           | 2
            config.depth=1e1                         | 0
            config.depth=auto                        | 1
            config.depth:9.5..                       | 0
            config.model=10                          | 3
            config.model:0..                         | ''
            config.model=a=b:c                       | 1
            config.deep=false                        | 2
            metrics.loss:1..                         | 2
            iterations:10..20                        | 12
            attempts=2                               | 1
            seconds=4.5                              | 3
            trial=trial-2                            | 2
            nodes=cpu-a                              | 023
            cause=                                   | 023
            """)
    void aTrialMustMeetOneConditionOfEachColumn(String where, String expected) {
        assertEquals(expected, selected(List.of(where.split(" ")), ""));
    }

    @ParameterizedTest
    @CsvSource({"'', 0123", "TRIAL-3, 3", "memory, 1", "gpu, 1", "RE, 02", "depth, ''"})
    void aTextIsFoundInAnyCaseInIdsCausesNodesAndValues(String text, String expected) {
        assertEquals(expected, selected(List.of(), text));
    }

    @Test
    void aTextAndAConditionMustBothHold() {
        assertEquals("2", selected(List.of("value:..0"), "re"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "value", "=1", "value:1", "value:low..1", "value:0..high"})
    void aMalformedConditionIsRefused(String condition) {
        var refusal = assertThrows(IllegalArgumentException.class, () -> new TrialFilter(List.of(condition), ""));
        assertEquals(
                "The condition '" + condition + "' is malformed. Write COLUMN=VALUE or COLUMN:MIN..MAX",
                refusal.getMessage());
    }

    @ParameterizedTest
    @CsvSource({"value, 2031", "-value, 0321", "config.depth, 2013", "-config.depth, 1023", "status, 0213"})
    void numbersSortBeforeTextsAndMissingValuesAlwaysLast(String sort, String expected) {
        for (List<TrialRow> rows : List.of(ROWS, ROWS.reversed()))
            assertEquals(
                    expected, numbers(rows.stream().sorted(ColumnOrder.of(sort)).toList()));
    }

    @Test
    void aRowHasOnlyTheColumnsWithAValue() {
        assertEquals(
                Map.of(
                        "trial", "trial-1",
                        "status", "FAILED",
                        "iterations", 10,
                        "attempts", 2,
                        "nodes", "cpu-a GPU-b",
                        "seconds", 1.5,
                        "cause", "Out of Memory",
                        "config.depth", "auto",
                        "config.model", "a=b:c"),
                ROWS.get(1).columns());
    }
}
