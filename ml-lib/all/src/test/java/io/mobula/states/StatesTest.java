package io.mobula.states;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.rule.Transitions;
import io.mobula.run.log.RunSummary;
import io.mobula.serve.core.ServeTransitions;
import io.mobula.train.core.TrainTransitions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The libraries' pages in {@code docs/states} are those of the tables in the code. That every transition is taken, the property tests of their cores see to. */
class StatesTest {
    private static final Path PAGES = Path.of("../../docs/states");

    /** {@code -Dtests.states.write=true} writes the pages instead. */
    @Test
    void thePagesAreThoseOfTheTables() throws IOException {
        List<Transitions<?>> tables = Stream.of(
                        ServeTransitions.ALL, TrainTransitions.ALL, List.<Transitions<?>>of(RunSummary.State.MOVES))
                .flatMap(List::stream)
                .toList();
        for (Transitions<?> each : tables) {
            Path page = PAGES.resolve(each.pageName());
            if (Boolean.getBoolean("tests.states.write")) Files.writeString(page, each.page());
            assertEquals(each.page(), Files.readString(page), page + " is not what the table says");
        }
    }
}
