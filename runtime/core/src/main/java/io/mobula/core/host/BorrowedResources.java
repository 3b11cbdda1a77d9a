package io.mobula.core.host;

import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;
import java.util.ArrayList;

/**
 * Resources that an executor process borrows from its node: GPUs, memory, licences (RES-2).
 *
 * <p>An executor starts without any. It borrows what its next task, actor or bundle lacks. It returns resources that nobody here waits for, and those that another executor waits for, as soon
 * as they are free. CPUs are not lent, because the operating system shares them between processes.
 */
final class BorrowedResources {
    private final ResourcePool pool;
    private final HostEffects out;
    /** All resources of the node that can be lent. */
    private final Demand shared;

    /** The last request that has not been answered. */
    private Demand asked = Demand.NONE;
    /** Resources that must be returned but are still in use here. */
    private Demand owed = Demand.NONE;

    BorrowedResources(ResourcePool pool, HostEffects out) {
        this.pool = pool;
        this.out = out;
        this.shared = shared(pool.capacity);
        pool.slots.remove(shared);
    }

    /** The part of a node's capacity that its executors borrow. */
    static Demand shared(Demand capacity) {
        return new Demand(capacity.amounts().stream()
                .filter(amount ->
                        !amount.resource().equals(ResourceAmounts.CPU) && !Selector.isSelector(amount.resource()))
                .toList());
    }

    void lent(Demand units) {
        asked = Demand.NONE;
        pool.slots.add(units);
    }

    /** Marks resources for return, because another executor of the node waits for them. */
    void wantedBack(Demand units) {
        var mine = new ArrayList<Demand.Amount>();
        for (Demand.Amount amount : units.amounts()) {
            long here = shared.units(amount.resource()) - pool.slots.absentUnits(amount.resource());
            long part = Math.min(amount.units(), here);
            if (part > 0) mine.add(new Demand.Amount(amount.resource(), part));
        }
        var leaving = new Demand(mine);
        pool.slots.remove(leaving);
        owed = Amounts.sum(owed, leaving);
    }

    /** Borrows and returns resources. Call it after every event. */
    void settle() {
        if (!owed.amounts().isEmpty()) payBack();
        if (pool.isWaitedFor()) {
            Demand lacking = pool.lacking();
            if (lacking.equals(asked) || lacking.amounts().isEmpty()) return;
            asked = lacking;
            out.shell().borrow(lacking);
        } else {
            Demand idle = pool.slots.free(shared);
            if (idle.amounts().isEmpty()) return;
            pool.slots.remove(idle);
            out.shell().giveBack(idle);
        }
    }

    /** Returns the owed resources that are no longer in use. */
    private void payBack() {
        var free = new ArrayList<Demand.Amount>();
        var used = new ArrayList<Demand.Amount>();
        for (Demand.Amount amount : owed.amounts()) {
            long still = Math.min(amount.units(), Math.max(0, -pool.slots.freeUnits(amount.resource())));
            if (still > 0) used.add(new Demand.Amount(amount.resource(), still));
            if (still < amount.units()) free.add(new Demand.Amount(amount.resource(), amount.units() - still));
        }
        owed = new Demand(used);
        if (!free.isEmpty()) out.shell().giveBack(new Demand(free));
    }
}
