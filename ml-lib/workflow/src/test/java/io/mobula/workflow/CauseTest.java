package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.asset.StoredSlice;
import io.mobula.run.log.StoredCause;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CauseTest {
    @Test
    void stepsSeeTheSliceAmongTheDetailsAsInEarlierReleases() {
        var slice = new StoredSlice(List.of("a"), List.of("load"), List.of("c"), true);
        assertEquals(
                Map.of("slice", "from load\nup to a\nonly c\nmissing"),
                Cause.of(slice.addTo(StoredCause.NONE)).details());
        assertEquals(
                Map.of(), Cause.of(StoredSlice.WHOLE.addTo(StoredCause.NONE)).details());
    }
}
