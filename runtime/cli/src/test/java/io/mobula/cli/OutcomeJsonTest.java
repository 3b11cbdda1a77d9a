package io.mobula.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.command.CommandOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutcomeJsonTest {
    private static final CommandOutcome.Fields LONG = new CommandOutcome.Fields(
            Optional.of("job-1"),
            Optional.of("RUN_KEY_TAKEN"),
            Optional.of("é😀 \"\n".repeat(300)),
            List.of(new CommandOutcome.Mistake("a:1:2: b.yaml", 3, 4, "warning: [NO_CODE]")));

    @Test
    void anOutcomeSurvivesOtherOutputAroundAndBetweenItsLines() {
        var lines = new ArrayList<>(OutcomeJson.lines(LONG));
        lines.set(0, "an open line" + lines.getFirst());
        lines.add(1, "a line of another thread");
        lines.addFirst("a warning");

        assertEquals(
                new OutcomeJson.Output(
                        Optional.of(LONG), List.of("a warning", "an open line"), List.of("a line of another thread")),
                OutcomeJson.read(lines));
    }

    @Test
    void neitherAPartOfAnOutcomeNorAMessageCountsAsOne() {
        List<String> lines = OutcomeJson.lines(LONG);
        for (List<String> other : List.of(
                lines.subList(0, lines.size() - 1),
                lines.subList(1, lines.size()),
                List.of("Started run job-1", "{\"run\": \"job-1\"}")))
            assertEquals(Optional.empty(), OutcomeJson.read(other).outcome());
    }
}
