package io.mobula.core.object;

import io.mobula.api.spi.rule.Transitions;
import io.mobula.core.id.RefKey;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A received message with refs that is still open. It is a push whose answer was not sent yet, or a result or stream element that was not acknowledged yet. */
final class IncomingMessage implements Reviewable {
    enum Stage {
        OPEN,
        /** Waits until its refs are registered with their owners. */
        ENDED,
        CLOSED
    }

    static final Transitions<Stage> MOVES = new Transitions<>(
            "A message that brought refs",
            Stage.OPEN,
            Map.of(
                    Stage.OPEN, EnumSet.of(Stage.ENDED),
                    Stage.ENDED, EnumSet.of(Stage.CLOSED)));

    final MessageKey key;
    /** Refs in the message, except those whose owners were known to be dead when it arrived. */
    final List<RefKey> refs;
    /** Refs in values of owners that died after the message arrived. Each has an {@link Hold#ORPHAN} hold (REF-6). */
    final Set<RefKey> adopted = new LinkedHashSet<>(0);

    Stage stage = Stage.OPEN;
    /** True if the push was refused. A refusal cannot carry a Borrow. */
    boolean bounced;
    /** The kind of hold on each of {@link #refs}: {@link Hold#COVER}, or {@link Hold#ORPHAN} after the sender has died. */
    Hold brought = Hold.COVER;

    /** {@link #refs} as a set, created when it is first needed. */
    private Set<RefKey> lookup = Set.of();

    IncomingMessage(MessageKey key, List<RefKey> refs) {
        this.key = key;
        this.refs = refs;
    }

    boolean brings(RefKey ref) {
        if (lookup.isEmpty() && !refs.isEmpty()) lookup = new HashSet<>(refs);
        return lookup.contains(ref);
    }

    boolean orphan() {
        return brought == Hold.ORPHAN;
    }

    void become(Stage next) {
        stage = MOVES.step(stage, next, this);
    }
}
