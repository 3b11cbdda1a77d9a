package io.mobula.run.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RelayBudgetTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "trial-%1$d: epoch %1$d, loss=0.%1$d",
                "rank %1$d: %1$d%%|███  | %1$d/10000 [00:01<00:01, 4it/s]",
                "trial-%1$d: /lib/model.py:12: ConvergenceWarning: stopped after %1$d rounds"
            })
    void aWarningArrivesAfterAFloodOfOtherLinesWhateverItsWords(String form) {
        var budget = new RelayBudget();

        String flood = budget.admit(
                IntStream.range(0, 10_000).mapToObj(form::formatted).collect(Collectors.joining("\n")));

        assertTrue(flood.startsWith(form.formatted(0)) && flood.endsWith("only in the logs of their job]\n"));
        assertTrue(flood.length() < RelayBudget.MAX_CHARS + 200);
        String warnings = "trial-01: UserWarning: few rows\ntrial-01: zu wenige Zeilen\n";
        assertEquals(warnings, budget.admit(form.formatted(7) + "\n" + warnings));
    }

    @Test
    void linesThatAreAllNewHaveALimitToo() {
        String flood = new RelayBudget()
                .admit(IntStream.range(1, 1_000).mapToObj("x"::repeat).collect(Collectors.joining("\n")));

        assertTrue(flood.endsWith("[Further lines of trials and ranks are only in the logs of their job]\n"));
        assertTrue(flood.length() < RelayBudget.MAX_CHARS + 100);
    }
}
