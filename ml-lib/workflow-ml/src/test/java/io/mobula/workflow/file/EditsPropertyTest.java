package io.mobula.workflow.file;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Dtests.seeds=N} tries more pipelines, from {@code -Dtests.firstSeed} on. */
class EditsPropertyTest extends EditsContract {
    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("tests.firstSeed", 1), seed -> seed + 1)
                .limit(Long.getLong("tests.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void exactlyTheWorkThatAnEditChangesRunsAgain(long seed) throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")))) {
            checkEdits(mobula, seed);
        }
    }
}
