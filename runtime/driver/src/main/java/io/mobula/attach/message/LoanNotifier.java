package io.mobula.attach.message;

import io.mobula.core.message.Demand;
import io.mobula.core.share.Allowances;

/**
 * Tells an executor which resources its node lends and wants back. Messages arrive in order. A call may block until the
 * other end reads.
 */
public interface LoanNotifier {
    void lent(Demand units);

    void wantedBack(Demand units);

    default void allowed(Allowances allowances) {}
}
