package io.mobula.workflow.file;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("pipeline")
class EditsProcessIT extends EditsContract {
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void exactlyTheWorkThatAnEditChangesRunsAgain(long seed) throws Exception {
        try (var cluster = TestCluster.start(1, "api.port=off");
                Mobula mobula = cluster.connect()) {
            checkEdits(mobula, seed);
        }
    }
}
