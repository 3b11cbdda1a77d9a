package io.mobula.controlapi.definitions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.CommandOutcome;
import io.mobula.cli.OutcomeJson;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EarlierDefinitionsTest {
    @Test
    void aJobOfTheEarlierReleaseStillNamesItsRun() {
        OutcomeJson.Output read = EarlierDefinitions.read(List.of("a.yaml:2:1: warning: unused", "Started run echo-1"));

        assertEquals(Optional.of("echo-1"), read.outcome().orElseThrow().run());
        assertEquals(List.of(), read.outcome().orElseThrow().mistakes());
        assertEquals(List.of("a.yaml:2:1: warning: unused"), read.before());
    }

    @Test
    void aJobOfTheEarlierReleaseStillHasItsMistakesAndItsLastCode() {
        CommandOutcome.Fields outcome = EarlierDefinitions.read(
                        List.of("slow [NODE_LOST node=1]", "a.yaml:6:5: no uv [PYTHON_NOT_FOUND]"))
                .outcome()
                .orElseThrow();

        assertEquals(Optional.of("PYTHON_NOT_FOUND"), outcome.code());
        assertEquals(
                List.of(new CommandOutcome.Mistake("a.yaml", 6, 5, "no uv [PYTHON_NOT_FOUND]")), outcome.mistakes());
    }
}
