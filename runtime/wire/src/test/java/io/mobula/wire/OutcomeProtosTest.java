package io.mobula.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.ProjectName;
import io.mobula.core.id.ActorId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.core.share.Compute;
import io.mobula.core.share.QuotaTexts;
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

    @Test
    void anEarlierReleaseNamesAQuotaOnlyInWordsThatStay() throws UnknownFrame {
        String why = QuotaTexts.tooSmall(new ProjectName("sales"), Compute.NONE);
        assertEquals(new Failure.OverQuota(Demand.NONE, why), sent(new Failure.Infeasible(Demand.NONE, why)));
        assertEquals(died(ActorEnd.OVER_QUOTA, why), sent(died(ActorEnd.INFEASIBLE, why)));
        assertEquals(died(ActorEnd.KILLED, why), sent(died(ActorEnd.KILLED, why)));
    }
}
