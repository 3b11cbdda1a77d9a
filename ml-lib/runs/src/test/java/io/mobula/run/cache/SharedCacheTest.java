package io.mobula.run.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.ArtifactUse.Origin;
import io.mobula.run.log.StepCache;
import io.mobula.run.log.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedCacheTest {
    private static final Value STORE = new Value(new SavedValue(new byte[] {1}, List.of()), false);

    private static SharedCache.Entry entry(Origin ofRead, Origin ofSaved) {
        List<ArtifactUse> artifacts = List.of(
                new ArtifactUse("data", "aa", 1, "/store/aa", ofRead, Value.NOTHING),
                new ArtifactUse("model", "bb", 2, "/store/bb", ofSaved, STORE));
        return new SharedCache.Entry("key", 10, 20, new StepCache.Entry(Value.NOTHING, artifacts), List.of());
    }

    @Test
    void aHitNamesNoRunOfTheJournalThatHasMadeIt() {
        var own = new Origin("job-7", "fit");
        assertEquals(
                entry(Origin.UNKNOWN, own),
                entry(new Origin("etl-1", "load"), new Origin("job-1", "fit")).from(own));
    }
}
