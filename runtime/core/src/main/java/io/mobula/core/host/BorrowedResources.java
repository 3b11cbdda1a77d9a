package io.mobula.core.host;

import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.GpuDevices;
import io.mobula.core.message.Selector;
import java.util.ArrayList;

/**
 * Resources that an executor process borrows from its node: GPUs, memory, licences (RES-2).
 *
 * <p>An executor starts without any. It borrows what its next task, actor or bundle lacks. It returns resources that nobody here waits for, and those that another executor waits for, as soon
 * as they are free. CPUs are not lent, because the operating system shares them between processes.
 *
 * <p>It asks for GPUs as an amount, and gets and returns them as {@linkplain GpuDevices devices}.
 */
final class BorrowedResources {
    private final ResourcePool pool;
    private final HostEffects out;
    /** All resources of the node that are lent by amount. */
    private final Demand shared;

    /** The last request that has not been answered. */
    private Demand asked = Demand.NONE;
    /** Resources that must be returned but are still in use here. */
    private Demand owed = Demand.NONE;

    BorrowedResources(ResourcePool pool, CapacityMode mode, HostEffects out) {
        this.pool = pool;
        this.out = out;
        this.shared = mode == CapacityMode.SHARED ? shared(pool.capacity) : Demand.NONE;
        remove(Amounts.sum(shared, pool.gpus.free()));
    }

    /** The part of a node's capacity that its executors borrow by amount. */
    static Demand shared(Demand capacity) {
        return new Demand(GpuDevices.without(capacity).amounts().stream()
                .filter(amount ->
                        !amount.resource().equals(ResourceAmounts.CPU) && !Selector.isSelector(amount.resource()))
                .toList());
    }

    void lent(Demand units) {
        asked = Demand.NONE;
        pool.slots.add(GpuDevices.without(units));
        pool.gpus.move(units, 1);
    }

    private void remove(Demand units) {
        pool.slots.remove(GpuDevices.without(units));
        pool.gpus.move(units, -1);
    }

    private long borrowedUnits(String resource) {
        return GpuDevices.isDevice(resource)
                ? pool.gpus.borrowedUnits(GpuDevices.number(resource))
                : shared.units(resource) - pool.slots.absentUnits(resource);
    }

    private long freeUnits(String resource) {
        return GpuDevices.isDevice(resource)
                ? pool.gpus.freeUnits(GpuDevices.number(resource))
                : pool.slots.freeUnits(resource);
    }

    /** Marks resources for return, because another executor of the node waits for them. */
    void wantedBack(Demand units) {
        var mine = new ArrayList<Demand.Amount>();
        for (Demand.Amount amount : units.amounts()) {
            long part = Math.min(amount.units(), borrowedUnits(amount.resource()));
            if (part > 0) mine.add(new Demand.Amount(amount.resource(), part));
        }
        var leaving = new Demand(mine);
        remove(leaving);
        owed = Amounts.sum(owed, leaving);
    }

    /** Borrows and returns resources. Call it after every event. */
    void settle() {
        if (!owed.amounts().isEmpty()) payBack();
        Demand lacking = Demand.NONE;
        if (pool.isWaitedFor()) lacking = pool.lacking();
        else giveBack(Amounts.sum(pool.slots.free(shared), pool.gpus.free()));
        // A request for GPUs holds up later ones, so it is withdrawn when it is no longer needed.
        if (lacking.amounts().isEmpty() && asked.gpus() == 0) return;
        if (lacking.gpus() > 0) giveBack(pool.gpus.free()); // the node may need these parts to make up the amount
        if (lacking.equals(asked)) return;
        asked = lacking;
        out.shell().borrow(lacking);
    }

    private void giveBack(Demand idle) {
        if (idle.amounts().isEmpty()) return;
        remove(idle);
        out.shell().giveBack(idle);
    }

    /** Returns the owed resources that are no longer in use. */
    private void payBack() {
        var free = new ArrayList<Demand.Amount>();
        var used = new ArrayList<Demand.Amount>();
        for (Demand.Amount amount : owed.amounts()) {
            long still = Math.min(amount.units(), Math.max(0, -freeUnits(amount.resource())));
            if (still > 0) used.add(new Demand.Amount(amount.resource(), still));
            if (still < amount.units()) free.add(new Demand.Amount(amount.resource(), amount.units() - still));
        }
        owed = new Demand(used);
        if (!free.isEmpty()) out.shell().giveBack(new Demand(free));
    }
}
