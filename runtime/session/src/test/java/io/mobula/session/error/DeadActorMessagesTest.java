package io.mobula.session.error;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.core.id.ActorId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class DeadActorMessagesTest {
    private static final ActorId ACTOR = new ActorId(1, 2);

    private static ActorDiedException of(ActorEnd cause, String detail, boolean mayHaveRun) {
        var died = new Failure.ActorDied(ACTOR, cause, detail, Opaque.EMPTY, mayHaveRun);
        return DeadActorMessages.exception("Counter.add", died, null);
    }

    @Test
    void anActorThatFitsNoNodeHasTheCodeAndRemedyOfSuchTasks() {
        String why = "no node can provide 8 cpu; the nearest is node-1 with 2 cpu, which lacks 6 cpu";
        ActorDiedException failure = of(ActorEnd.INFEASIBLE, why, false);
        assertEquals(ErrorCode.PLACEMENT_INFEASIBLE, failure.code());
        assertEquals(
                "Counter.add cannot be run: " + ACTOR + " never started, because " + why
                        + ". Ask for less, or add such a node, then start the actor again",
                failure.detail());
    }

    @Test
    void anActorBeyondTheQuotaIsNotToldToAddNodes() {
        assertEquals(
                "Counter.add cannot be run: " + ACTOR
                        + " never started, because it is too large. Then start the actor again",
                of(ActorEnd.OVER_QUOTA, "it is too large", false).detail());
    }

    @Test
    void aKilledActorCanBeStartedAgain() {
        ActorDiedException failure = of(ActorEnd.KILLED, "it was killed", true);
        assertEquals(ErrorCode.ACTOR_DIED, failure.code());
        assertEquals(
                "Counter.add cannot be run: " + ACTOR
                        + " is gone, it was killed. The call may have run. Start the actor again",
                failure.detail());
    }

    @Test
    void theExceptionOfTheFactoryIsTheCause() {
        var thrown = new IOException("no such table");
        var died = new Failure.ActorDied(ACTOR, ActorEnd.CREATION_FAILED, "it threw", Opaque.EMPTY, false);
        ActorDiedException failure = DeadActorMessages.exception("Counter.add", died, thrown);
        assertEquals(ErrorCode.ACTOR_CREATION_FAILED, failure.code());
        assertSame(thrown, failure.getCause());
    }
}
