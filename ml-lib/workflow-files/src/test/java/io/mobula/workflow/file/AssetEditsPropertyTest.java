package io.mobula.workflow.file;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Dtests.seeds=N} tries more pipelines. */
class AssetEditsPropertyTest extends AssetEditsContract {
    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("tests.seeds", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRefreshMakesExactlyTheDataThatAnEditChanges(long seed) throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")))) {
            checkEdits(mobula, seed);
        }
    }
}
