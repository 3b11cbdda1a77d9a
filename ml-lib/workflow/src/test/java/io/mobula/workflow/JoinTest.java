package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.workflow.graph.JoinTally;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinTest {
    /**
     * The end of a child of two parents, from {@code dag.test()} of Apache Airflow 3.3.2. Each group is for one state of
     * the first parent, and each letter for one of the second, in the order: succeeded, failed, skipped, upstream failed.
     * The child runs (r), is skipped (k) or is upstream failed (u). At a question mark, Airflow gives k or u, depending
     * on which parent ends first.
     */
    private static final String AIRFLOW = """
            ALL_SUCCEEDED             ruku uuuu kuk? uu?u
            ALL_FAILED                kkkk krkr kkkk krkr
            ALL_DONE                  rrrr rrrr rrrr rrrr
            ALL_DONE_ONE_SUCCEEDED    rrkr ruku kkkk ruku
            ALL_SKIPPED               kkkk kkkk kkrk kkkk
            ONE_FAILED                krkr rrrr krkr rrrr
            ONE_SUCCEEDED             rrrr ruuu ruku ruuu
            ONE_DONE                  rrrr rrrr rrkk rrkk
            NONE_FAILED               ruru uuuu ruru uuuu
            NONE_FAILED_ONE_SUCCEEDED ruru uuuu ruku uuuu
            NONE_SKIPPED              rrkr rrkr kkkk rrkr
            ALWAYS                    rrrr rrrr rrrr rrrr
            """;

    @Test
    void allRulesEndTheirStepsAsAirflowDoes(@TempDir Path folder) {
        Workflow<Void, Void> table = Workflow.define("table", (w, nothing) -> {
            List<Out<?>> first = parents(w, "a");
            // A derived value must count like its step.
            List<Out<?>> second = parents(w, "b").stream()
                    .<Out<?>>map(out -> out.map(value -> value))
                    .toList();
            for (Join rule : Join.values())
                for (int cell = 0; cell < 16; cell++)
                    w.task(rule + "-" + cell)
                            .after(first.get(cell / 4), second.get(cell % 4))
                            .join(rule)
                            .run(() -> 1);
            return nothing;
        });
        var ends = new HashMap<String, String>();
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            Run<Void> run = Workflows.on(mobula).start(table, null);
            assertThrows(WorkflowException.class, run::result);
            Map<StepStatus.State, String> letters =
                    Map.of(StepStatus.State.SUCCEEDED, "r", StepStatus.State.SKIPPED, "k");
            run.steps().forEach(step -> ends.put(step.path(), letters.getOrDefault(step.state(), "x")));
        }
        assertEquals(Join.values().length, AIRFLOW.lines().count());
        for (String line : AIRFLOW.lines().toList()) {
            String[] row = line.split(" +", 2);
            String actual = IntStream.range(0, 16)
                    .mapToObj(cell -> ends.getOrDefault(row[0] + "-" + cell, "u"))
                    .collect(Collectors.joining());
            assertEquals(row[1].replace(" ", "").replace('?', 'u'), actual, row[0]);
        }
    }

    @Test
    void aStepThatWaitsForNothingHandlesNoFailure(@TempDir Path folder) {
        Workflow<Void, Integer> workflow = Workflow.define("always", (w, _) -> {
            Out<Integer> load = w.task("load").retry(Retry.none()).run(() -> Integer.parseInt("x"));
            return w.task("note").after(load).join(Join.ALWAYS).run(() -> 1);
        });
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            Run<Integer> run = Workflows.on(mobula).start(workflow, null);
            assertInstanceOf(
                    NumberFormatException.class,
                    assertThrows(WorkflowException.class, run::result).getCause());
        }
    }

    private static List<Out<?>> parents(Wiring w, String name) {
        Out<Integer> failed = w.task(name + "-failed").retry(Retry.none()).run(() -> Integer.parseInt("x"));
        return List.of(
                w.task(name + "-succeeded", () -> 1),
                failed,
                w.task(name + "-skipped").when(() -> false).run(() -> 1),
                w.task(name + "-upstream").after(failed).run(() -> 1));
    }

    /** Two dependencies: each is open (o), has succeeded (s), has failed (f) or was skipped (k). */
    @ParameterizedTest
    @CsvSource({
        "ALL_SUCCEEDED, ss",
        "ALL_FAILED, ff",
        "ALL_SKIPPED, kk",
        "ALL_DONE, ss sf sk ff fk kk",
        "ALL_DONE_ONE_SUCCEEDED, ss sf",
        "ONE_SUCCEEDED, os ss sf sk",
        "ONE_FAILED, of sf ff fk",
        "ONE_DONE, os of ss sf sk ff fk",
        "NONE_FAILED, ss sk kk",
        "NONE_FAILED_ONE_SUCCEEDED, ss sk",
        "NONE_SKIPPED, ss sf ff",
        "ALWAYS, oo os of ok ss sf sk ff fk kk"
    })
    void aRuleRunsItsStepAfterTheseEndsOnly(Join rule, String expected) {
        assertEquals(
                expected,
                Stream.of("oo", "os", "of", "ok", "ss", "sf", "sk", "ff", "fk", "kk")
                        .filter(ends -> tally(ends).decide(rule) == JoinTally.Decision.RUN)
                        .collect(Collectors.joining(" ")));
    }

    private static JoinTally tally(String ends) {
        return new JoinTally(count(ends, 'o'), count(ends, 's'), count(ends, 'f'), 0, count(ends, 'k'));
    }

    private static int count(String ends, char state) {
        return (int) ends.chars().filter(end -> end == state).count();
    }
}
