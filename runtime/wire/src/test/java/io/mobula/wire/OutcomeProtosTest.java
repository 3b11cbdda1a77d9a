package io.mobula.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.core.id.ActorId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import org.junit.jupiter.api.Test;

class OutcomeProtosTest {
    private static Failure sent(Failure failure) throws UnknownFrame {
        return ((Outcome.Failed) OutcomeProtos.outcome(OutcomeProtos.proto(new Outcome.Failed(failure)))).failure();
    }

    private static Failure died(ActorEnd cause, String detail) {
        return new Failure.ActorDied(new ActorId(1, 2), cause, detail, Opaque.EMPTY, false);
    }

    @Test
    void aFailureForAQuotaDoesNotDependOnItsWords() throws UnknownFrame {
        assertEquals(new Failure.OverQuota(Demand.NONE, "x"), sent(new Failure.OverQuota(Demand.NONE, "x")));
        assertEquals(died(ActorEnd.OVER_QUOTA, "x"), sent(died(ActorEnd.OVER_QUOTA, "x")));
        assertEquals(died(ActorEnd.INFEASIBLE, "x"), sent(died(ActorEnd.INFEASIBLE, "x")));
    }
}
