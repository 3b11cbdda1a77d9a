package io.mobula.core.host;

import io.mobula.core.InvariantViolation;
import io.mobula.core.message.Demand;
import io.mobula.core.message.GpuDevices;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The devices of a {@link ResourcePool}, and the units that are in use on each (RES-4). The pool also counts the sum as
 * an ordinary resource, for quotas. That sum is returned earlier if a body outlives its task or actor.
 */
final class GpuPool {
    private final long[] size;
    /** Negative while units are in use that must go back to the node. */
    private final long[] free;
    /** The size without the units of actors and bundles. */
    private final long[] besideHolders;
    /** The size without the units that are in use here. It exceeds {@code free} by the units that are not borrowed. */
    private final long[] unused;

    GpuPool(long[] size) {
        this.size = size;
        this.free = size.clone();
        this.besideHolders = size.clone();
        this.unused = size.clone();
    }

    /** A pool without room, for a bundle of this pool. */
    GpuPool forBundle() {
        return new GpuPool(new long[size.length]);
    }

    /** Gives the pool of a bundle its devices. */
    void grow(Demand share) {
        for (long[] room : List.of(size, free, besideHolders, unused)) GpuDevices.add(room, share, 1);
    }

    boolean fits(long units) {
        return GpuDevices.fits(free, units);
    }

    /** Whether the amount fits if all tasks end, and the actors and bundles stay. */
    boolean fitsBesideHolders(long units) {
        return GpuDevices.fits(besideHolders, units);
    }

    /** Whether the amount fits if the node lends all that is not in use here. */
    boolean fitsAfterBorrowing(long units) {
        return GpuDevices.fits(unused, units);
    }

    /** Call it only if the amount {@link #fits}. */
    Demand take(long units) {
        if (units == 0) return Demand.NONE;
        Demand share = GpuDevices.choose(free, units)
                .orElseThrow(() -> new InvariantViolation("RES-4", "no devices for " + units + " units in " + this));
        GpuDevices.add(free, share, -1);
        GpuDevices.add(unused, share, -1);
        return share;
    }

    void give(Demand share) {
        GpuDevices.add(free, share, 1);
        GpuDevices.add(unused, share, 1);
    }

    /** Like {@link #take}, for an actor or a bundle. */
    Demand hold(long units) {
        Demand share = take(units);
        GpuDevices.add(besideHolders, share, -1);
        return share;
    }

    /** Notes that an actor or a bundle is ending. Its share stays taken until {@link #give}. */
    void letGo(Demand share) {
        GpuDevices.add(besideHolders, share, 1);
    }

    /** Adds borrowed devices, or with the sign -1 removes them, now or as soon as they are free. */
    void move(Demand share, int sign) {
        GpuDevices.add(free, share, sign);
    }

    Demand free() {
        return GpuDevices.share(free);
    }

    long freeUnits(int device) {
        return free[device];
    }

    /** The units of a device that are borrowed, and need not go back. */
    long borrowedUnits(int device) {
        return free[device] + size[device] - unused[device];
    }

    boolean isUnused() {
        return Arrays.equals(unused, size);
    }

    /** The numbers of a share's devices; empty if the node has no GPUs. Any thread may call this. */
    Optional<List<Integer>> numbers(Demand share) {
        return size.length == 0 ? Optional.empty() : Optional.of(GpuDevices.numbers(share));
    }

    void validate() {
        for (int device = 0; device < size.length; device++)
            if (unused[device] < 0 || unused[device] > size[device] || free[device] > unused[device])
                throw new InvariantViolation("RES-4", "GPU " + device + " is miscounted: " + this);
    }

    @Override
    public String toString() {
        return "GPUs of " + Arrays.toString(size) + ", unused " + Arrays.toString(unused) + ", free "
                + Arrays.toString(free);
    }
}
