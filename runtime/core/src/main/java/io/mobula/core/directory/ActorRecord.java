package io.mobula.core.directory;

import io.mobula.api.spi.rule.Transitions;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.WaitReason;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The current state of an actor, as the directory sends it to the processes that follow its job. It replaces all earlier states.
 *
 * @param version version of the directory when the record was written
 * @param epoch number of the actor's life, starting at 1; calls are sent to a certain life (CALL-1)
 */
public record ActorRecord(ActorSpec spec, long version, int epoch, State state) {
    public sealed interface State {}

    /** Maximum number of lives that may end without using up a restart. */
    private static final int MOST_SPARED = 20;

    static final Transitions<Class<? extends State>> MOVES = new Transitions<>(
            "An actor in the directory",
            Waiting.class,
            Map.of(
                    Waiting.class, Set.of(Placed.class, Dead.class),
                    Placed.class, Set.of(Alive.class, Waiting.class, Dead.class),
                    Alive.class, Set.of(Waiting.class, Dead.class)));

    /** No node has been chosen for this life, because none has room or none is there. */
    public record Waiting(WaitReason reason) implements State {
        public String why() {
            return reason.text();
        }
    }

    /** The actor is assigned to this process, which creates its object. Calls may be sent there already. */
    public record Placed(ProcessId at) implements State {}

    /** The actor's object exists. */
    public record Alive(ProcessId at) implements State {}

    /**
     * The actor has ended for good.
     *
     * @param detail the reason in words
     * @param failure the encoded exception of the actor's factory; empty if there is none
     */
    public record Dead(ActorEnd cause, String detail, Opaque failure) implements State {
        private static final String KILLED_BY = "it was killed by";

        /** The detail for a {@code kill()} without a reason. The control log stores these words (ADR 101). */
        public static String plainKillBy(String caller) {
            return KILLED_BY + " " + caller;
        }

        public boolean isPlainKill() {
            return cause == ActorEnd.KILLED && detail.startsWith(KILLED_BY);
        }

        /** The reason why the actor ended, in words. */
        public String why() {
            if (detail.isEmpty()) return cause.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            return cause == ActorEnd.OWNER_ENDED ? "its owner ended: " + detail : detail;
        }
    }

    public ActorId id() {
        return spec.id();
    }

    /** The same actor with a new state. */
    ActorRecord next(long laterVersion, int nextEpoch, State next) {
        return new ActorRecord(spec, laterVersion, nextEpoch, Transitions.follow(MOVES, state, next, spec.id()));
    }

    /**
     * The same actor with one more restart, because this life ended without its fault. Actors without restarts get none. Neither does an actor that has had so many lives that it may be the cause
     * after all.
     */
    ActorRecord spared() {
        ActorSpec.Policy policy = spec.policy();
        if (policy.maxRestarts() <= 0 || epoch > MOST_SPARED) return this;
        return new ActorRecord(spec.with(policy.restartingOnceMore()), version, epoch, state);
    }

    /** The process that this life is assigned to; empty if the actor waits or is dead. */
    public Optional<ProcessId> host() {
        return switch (state) {
            case Placed(ProcessId at) -> Optional.of(at);
            case Alive(ProcessId at) -> Optional.of(at);
            case Waiting _, Dead _ -> Optional.empty();
        };
    }

    public boolean isDead() {
        return state instanceof Dead;
    }
}
