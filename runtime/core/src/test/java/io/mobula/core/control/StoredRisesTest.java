package io.mobula.core.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The replay of a stored log that has {@link ControlEntry.ProtocolRaised}. */
class StoredRisesTest {
    private static final Release OLD = new Release("0.1", 2);
    private static final Release NEXT = new Release("0.2", 3);

    private ControlState state = ControlState.EMPTY;
    private long requests;

    private Optional<ProcessId> joins(String name, Release release) {
        var node = new NodeDescription(name, "host", "127.0.0.1:1", "", Demand.NONE, 7);
        return apply(new ControlEntry.NodeJoined(new UUID(0, ++requests), node, NodeRole.WORKER, name, release));
    }

    private Optional<ProcessId> apply(ControlEntry entry) {
        ControlState.Applied applied = state.apply(entry);
        state = applied.state();
        state.validate();
        return applied.answer().process();
    }

    @Test
    void aNodeAndARiseThatHaveOvertakenEachOtherNeverBothTakeEffect() {
        joins("a", NEXT);
        var rise = new ControlEntry.ProtocolRaised(3);
        ControlState before = state;

        assertTrue(joins("b", OLD).isPresent());
        apply(rise);
        assertTrue(joins("c", OLD).isPresent());

        state = before;
        apply(rise);
        assertEquals(Optional.empty(), joins("b", OLD));
        assertEquals(1, state.members().size());
    }
}
