package io.mobula.core.host;

import io.mobula.core.message.Demand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Capacity and free amounts of each resource in a pool (RES-1).
 *
 * <p>Resources are numbered in the order of the capacity, so that starting a task is arithmetic on two arrays.
 */
final class ResourceAmounts {
    /** A demand, translated to the resource numbers of one pool. */
    static final class Claim {
        /** Resource numbers. */
        private final int[] resources;
        /** Amount of each resource. */
        private final long[] units;
        /** False if the pool does not have a demanded resource at all. */
        private final boolean feasible;
        /** Index of the CPU in {@code resources}; -1 if none is demanded. */
        private final int cpu;

        private Claim(int[] resources, long[] units, boolean feasible, int cpu) {
            this.resources = resources;
            this.units = units;
            this.feasible = feasible;
            this.cpu = cpu;
        }
    }

    static final String CPU = "cpu";

    private final Demand capacity;
    private final long[] free;
    /** Amounts held by actors and bundles. */
    private final long[] held;
    /** Resources that this executor has not borrowed from its node, see {@link BorrowedResources}. Not included in {@code free}. */
    private final long[] absent;

    ResourceAmounts(Demand capacity) {
        this.capacity = capacity;
        this.free = capacity.amounts().stream().mapToLong(Demand.Amount::units).toArray();
        this.held = new long[free.length];
        this.absent = new long[free.length];
    }

    /** Translates a demand. Done once for each shape. */
    Claim claim(Demand demand) {
        int[] resources = new int[demand.amounts().size()];
        long[] units = new long[resources.length];
        int count = 0;
        int cpu = -1;
        boolean feasible = true;
        for (Demand.Amount amount : demand.amounts()) {
            int number = number(amount.resource());
            if (number < 0) {
                feasible &= amount.units() <= capacity.units(amount.resource()); // a requirement on node labels
                continue;
            }
            if (amount.resource().equals(CPU)) cpu = count;
            resources[count] = number;
            units[count++] = amount.units();
        }
        return new Claim(Arrays.copyOf(resources, count), Arrays.copyOf(units, count), feasible, cpu);
    }

    private int number(String resource) {
        return capacity.indexOf(resource);
    }

    boolean fits(Claim claim) {
        for (int i = 0; i < claim.units.length; i++) if (claim.units[i] > free[claim.resources[i]]) return false;
        return claim.feasible;
    }

    /** Like {@link #take}, for an actor or a bundle. */
    void hold(Claim claim) {
        take(claim);
        for (int i = 0; i < claim.units.length; i++) held[claim.resources[i]] += claim.units[i];
    }

    void letGo(Claim claim) {
        give(claim);
        for (int i = 0; i < claim.units.length; i++) held[claim.resources[i]] -= claim.units[i];
    }

    /** Whether the claim fits if all tasks end and the actors and bundles stay. */
    boolean fitsBesideHolders(Claim claim) {
        for (int i = 0; i < claim.units.length; i++) {
            int resource = claim.resources[i];
            if (claim.units[i] > capacity.amounts().get(resource).units() - held[resource]) return false;
        }
        return claim.feasible;
    }

    /** Whether {@code claim} uses a resource that {@code waiting} lacks. */
    boolean competes(Claim claim, Claim waiting) {
        for (int i = 0; i < waiting.units.length; i++) {
            int resource = waiting.resources[i];
            if (waiting.units[i] <= free[resource]) continue;
            for (int j = 0; j < claim.units.length; j++)
                if (claim.resources[j] == resource && claim.units[j] > 0) return true;
        }
        return false;
    }

    /** Takes the resources. The free amount may fall below zero, because a task that continues does not wait for its CPU. */
    void take(Claim claim) {
        for (int i = 0; i < claim.units.length; i++) free[claim.resources[i]] -= claim.units[i];
    }

    void give(Claim claim) {
        for (int i = 0; i < claim.units.length; i++) free[claim.resources[i]] += claim.units[i];
    }

    void lendCpu(Claim claim) {
        if (claim.cpu >= 0) free[claim.resources[claim.cpu]] += claim.units[claim.cpu];
    }

    void resumeCpu(Claim claim) {
        if (claim.cpu >= 0) free[claim.resources[claim.cpu]] -= claim.units[claim.cpu];
    }

    /** Lends CPU that an actor or a bundle does not need at the moment; a negative number takes it back. */
    void lendHoldersCpu(long units) {
        int cpu = number(CPU);
        if (cpu < 0) return;
        free[cpu] += units;
        held[cpu] -= units;
    }

    long cpuUnits(Claim claim) {
        return claim.cpu < 0 ? 0 : claim.units[claim.cpu];
    }

    /** Whether {@code taker} fits if it also gets the CPU of the waiting {@code lender}. */
    boolean coversCpu(Claim lender, Claim taker) {
        for (int i = 0; i < taker.units.length; i++) {
            long given = i == taker.cpu ? cpuUnits(lender) : 0;
            if (taker.units[i] > Math.max(0, free[taker.resources[i]]) + given) return false;
        }
        return taker.feasible;
    }

    boolean isAllFree() {
        for (int i = 0; i < free.length; i++)
            if (free[i] != capacity.amounts().get(i).units() - absent[i]) return false;
        return true;
    }

    /** Whether too much of a resource is in use. CPUs are excepted, because tasks take back those they had lent. So are resources that leave when they are free. */
    boolean isOverdrawn() {
        int cpu = number(CPU);
        for (int i = 0; i < free.length; i++) if (i != cpu && free[i] < -absent[i]) return true;
        return false;
    }

    /** Removes resources from this pool now, or as soon as they are free. */
    void remove(Demand units) {
        move(units, -1);
    }

    void add(Demand units) {
        move(units, 1);
    }

    private void move(Demand units, int sign) {
        for (Demand.Amount amount : units.amounts()) {
            int resource = number(amount.resource());
            free[resource] += sign * amount.units();
            absent[resource] -= sign * amount.units();
        }
    }

    /** The resources to borrow so that the claim fits; empty if borrowing would not be enough. */
    Demand lacks(Claim claim) {
        var missing = new ArrayList<Demand.Amount>(0);
        if (!claim.feasible) return Demand.NONE;
        for (int i = 0; i < claim.units.length; i++) {
            int resource = claim.resources[i];
            long units = claim.units[i] - free[resource];
            if (units <= 0 || absent[resource] == 0) continue;
            if (units > absent[resource]) return Demand.NONE; // a running task has to end first
            missing.add(new Demand.Amount(capacity.amounts().get(resource).resource(), units));
        }
        missing.sort(Comparator.comparing(Demand.Amount::resource));
        return new Demand(missing);
    }

    long absentUnits(String resource) {
        int number = number(resource);
        return number < 0 ? 0 : absent[number];
    }

    /** The free amounts of the given resources. */
    Demand free(Demand of) {
        var amounts = new ArrayList<Demand.Amount>(0);
        for (Demand.Amount amount : of.amounts()) {
            long units = freeUnits(amount.resource());
            if (units > 0) amounts.add(new Demand.Amount(amount.resource(), units));
        }
        return amounts.isEmpty() ? Demand.NONE : new Demand(amounts);
    }

    long freeUnits(String resource) {
        int number = number(resource);
        return number < 0 ? 0 : free[number];
    }
}
