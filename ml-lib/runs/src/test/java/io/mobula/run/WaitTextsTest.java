package io.mobula.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Resources;
import io.mobula.run.core.Demand;
import io.mobula.run.core.Wait;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class WaitTextsTest {
    static Stream<Arguments> waits() {
        return Stream.of(
                Arguments.of(forResources(Map.of("gpu", 2.0), 0), "step fit waits for 2 gpu, which no node has"),
                Arguments.of(
                        forResources(Map.of("cpu", 0.5), 3), "step fit waits for 0.5 cpu, which other work is using"),
                Arguments.of(forResources(Map.of(Resources.MEMORY, 0x1p31), 0), "waits for 2 GiB of memory, which no"),
                Arguments.of(forResources(Map.of("cpu", 0.0), 1), "step fit waits for its process to start"),
                Arguments.of(new Wait.ForNode("b7"), "waits for node b7"),
                Arguments.of(new Wait.ForProject("the quota is used up"), "because the quota is used up"),
                Arguments.of(new Wait.ForDisk("fit", "No room"), "step fit waits to save its result. No room"));
    }

    private static Wait forResources(Map<String, Double> amounts, long nodes) {
        return new Wait.ForResources("fit", new Demand(amounts, 0), nodes);
    }

    @ParameterizedTest
    @MethodSource("waits")
    void theNoteOfAWaitingRunNamesTheCause(Wait wait, String expected) {
        assertTrue(WaitTexts.of(wait).contains(expected), WaitTexts.of(wait));
    }
}
