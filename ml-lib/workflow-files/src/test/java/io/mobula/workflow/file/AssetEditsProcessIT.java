package io.mobula.workflow.file;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("pipeline")
class AssetEditsProcessIT extends AssetEditsContract {
    @Test
    void aRefreshMakesExactlyTheDataThatAnEditChanges() throws Exception {
        try (var cluster = TestCluster.start(1, "api.port=off");
                Mobula mobula = cluster.connect()) {
            checkEdits(mobula, 1);
        }
    }
}
