package io.mobula.session;

import io.mobula.core.directory.ActorSpec;
import io.mobula.core.message.Outcome;
import io.mobula.process.Cell;
import io.mobula.process.RefRegistry;
import io.mobula.wire.value.Encoded;
import java.util.List;

/**
 * Keeps an actor alive while handles to it are reachable. All handles derived from one handle share this object, and so
 * do their calls. When it is released or garbage-collected, this process's hold on the actor ends.
 */
public final class ActorHold extends CountedHandle {
    /** For detached actors, which live without handles. */
    static final ActorHold OF_DETACHED = new ActorHold();

    private ActorHold() {}

    /** Holds an actor that other processes already know. */
    public static ActorHold of(ActorSpec spec, RefRegistry refs) {
        if (spec.handle().isEmpty()) return OF_DETACHED;
        var actorHold = new ActorHold();
        refs.hold(spec.handle().get(), actorHold);
        return actorHold;
    }

    /** Holds an actor that is being started here. The cell represents the actor in reference counting. */
    public static ActorHold of(Cell cell, JobRuntime runtime) {
        var actorHold = new ActorHold();
        cell.setHandle(actorHold);
        runtime.process().refs().escape(cell);
        runtime.process().complete(cell, new Outcome.Inline(new Encoded(new byte[0], List.of()), List.of()));
        return actorHold;
    }
}
