package io.mobula.states;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.rule.Transitions;
import io.mobula.core.directory.DirectoryTransitions;
import io.mobula.core.host.HostTransitions;
import io.mobula.core.object.RefTransitions;
import io.mobula.core.owner.OwnerTransitions;
import io.mobula.store.StoreTransitions;
import io.mobula.submit.JobTransitions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages in {@code docs/states} are those of the tables in the code. */
class StatesTest {
    private static final Path PAGES = Path.of("../../docs/states");

    private static final List<Transitions<?>> TABLES = Stream.of(
                    OwnerTransitions.ALL,
                    HostTransitions.ALL,
                    RefTransitions.ALL,
                    DirectoryTransitions.ALL,
                    StoreTransitions.ALL,
                    JobTransitions.ALL)
            .flatMap(List::stream)
            .toList();

    /** {@code -Dtests.states.write=true} writes the pages instead. */
    @Test
    void thePagesAreThoseOfTheTables() throws IOException {
        for (Transitions<?> each : TABLES) {
            Path page = PAGES.resolve(each.pageName());
            if (Boolean.getBoolean("tests.states.write")) {
                Files.createDirectories(PAGES);
                Files.writeString(page, each.page());
            }
            assertEquals(each.page(), Files.readString(page), page + " is not what the table says");
        }
    }
}
