package io.mobula.session.state;

import io.mobula.session.RunningTask;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an actor can still change a value of its saved maps (MAP-1). A walk through a large actor is slow, so
 * it waits until the values that it might release have cost about as much to encode.
 *
 * <p>Thread safety: guarded by its {@link SavedMaps}.
 */
final class HeldValues {
    /** The estimated cost of encoding a small value, in references that a walk follows meanwhile. */
    private static final int COST_OF_VALUE = 256;

    private static final int BYTES_PER_REFERENCE = 16;

    private long costOfWalk;
    private long costSinceWalk;
    private boolean isWalkDue = true;

    /** The actor's objects, if the present save has needed them. */
    private @Nullable ObjectGraph ofActor;

    private final List<RunningTask> recentCalls = new ArrayList<>(0);

    void callRuns(RunningTask call) {
        recentCalls.removeIf(other -> other.hasEnded() || other.equals(call));
        recentCalls.add(call);
    }

    /** The calls that have run since the last save. One that waits may have moved a value from a field to a variable. */
    List<RunningTask> recentCalls() {
        return recentCalls;
    }

    /** Whether the map must keep the value, which it has just encoded. Errs towards keeping it. */
    boolean isHeld(Object actor, Object value, int encodedBytes) {
        try {
            List<Object> parts = ObjectGraph.of(value).mutableObjects();
            if (parts.isEmpty()) return false;
            costSinceWalk += COST_OF_VALUE + encodedBytes / BYTES_PER_REFERENCE;
            if (!isWalkDue) return true;
            ObjectGraph graph = ofActor;
            if (graph == null) {
                isWalkDue = false; // a walk that fails is not repeated for each value
                ofActor = graph = ObjectGraph.of(actor);
                isWalkDue = true;
                costOfWalk = graph.references();
                costSinceWalk = COST_OF_VALUE;
            }
            return parts.stream().anyMatch(graph::contains);
        } catch (RuntimeException changedMeanwhile) {
            return true;
        }
    }

    void endSave() {
        ofActor = null;
        recentCalls.clear();
        isWalkDue = costSinceWalk >= costOfWalk;
    }
}
