package io.mobula.core.message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Puts amounts of the resource {@value #GPU} on numbered devices (RES-4).
 *
 * <p>A <em>room</em> is an array with the units that each device has left. A <em>share</em> is a {@link Demand} of
 * single devices, such as {@code 0.6 gpu:1}; no user's resource has such a name.
 */
public final class GpuDevices {
    public static final String GPU = "gpu";

    private static final String DEVICE = GPU + ":";

    private GpuDevices() {}

    /** The room of unused devices. If the capacity is no whole number, the last device has the rest. */
    public static long[] room(long capacityUnits) {
        long[] room = new long[Math.toIntExact(Math.ceilDiv(capacityUnits, Demand.UNIT))];
        Arrays.setAll(room, number -> Math.min(Demand.UNIT, capacityUnits - number * Demand.UNIT));
        return room;
    }

    /**
     * Chooses the first free devices for the whole part of an amount, and for its fraction the fullest device that has
     * room, which keeps the others whole. Empty if the amount does not fit.
     */
    public static Optional<Demand> choose(long[] room, long units) {
        var share = new ArrayList<Demand.Amount>();
        long whole = units / Demand.UNIT;
        long fraction = units % Demand.UNIT;
        int fullest = -1;
        for (int number = 0; number < room.length; number++) {
            if (share.size() < whole && room[number] == Demand.UNIT) share.add(part(number, Demand.UNIT));
            else if (room[number] >= fraction && (fullest < 0 || room[number] < room[fullest])) fullest = number;
        }
        if (share.size() < whole || (fraction > 0 && fullest < 0)) return Optional.empty();
        if (fraction > 0) share.add(part(fullest, fraction));
        return Optional.of(sorted(share));
    }

    public static boolean fits(long[] room, long units) {
        return units == 0 || choose(room, units).isPresent();
    }

    /** Takes the amounts from the room, the largest first. Returns false if one of them did not fit. */
    public static boolean takeAll(long[] room, List<Long> amounts) {
        boolean all = true;
        for (long units : amounts.stream().sorted(Comparator.reverseOrder()).toList()) {
            Optional<Demand> share = choose(room, units);
            share.ifPresent(chosen -> add(room, chosen, -1));
            all &= share.isPresent();
        }
        return all;
    }

    /** How often an amount above 0 fits on unused devices: 0.6 fits twice on two. */
    public static long times(long units, long capacityUnits) {
        if (units >= Demand.UNIT) return capacityUnits / units;
        return capacityUnits / Demand.UNIT * (Demand.UNIT / units) + capacityUnits % Demand.UNIT / units;
    }

    /** Adds the devices of a demand to the room, or with the sign -1 takes them from it. */
    public static void add(long[] room, Demand share, int sign) {
        for (Demand.Amount amount : share.amounts())
            if (isDevice(amount.resource())) room[number(amount.resource())] += sign * amount.units();
    }

    /** All that is left in the room. */
    public static Demand share(long[] room) {
        var share = new ArrayList<Demand.Amount>(0);
        for (int number = 0; number < room.length; number++)
            if (room[number] > 0) share.add(part(number, room[number]));
        return share.isEmpty() ? Demand.NONE : sorted(share);
    }

    /** The numbers of a share's devices, in ascending order. */
    public static List<Integer> numbers(Demand share) {
        return share.amounts().stream()
                .map(amount -> number(amount.resource()))
                .sorted()
                .toList();
    }

    public static boolean isDevice(String resource) {
        return resource.startsWith(DEVICE);
    }

    public static int number(String device) {
        return Integer.parseInt(device, DEVICE.length(), device.length(), 10);
    }

    /** Only the devices of a demand. */
    public static Demand in(Demand demand) {
        return new Demand(demand.amounts().stream()
                .filter(amount -> isDevice(amount.resource()))
                .toList());
    }

    /** The demand without its GPUs, whether they are an amount or devices. */
    public static Demand without(Demand demand) {
        return new Demand(demand.amounts().stream()
                .filter(amount -> !amount.resource().equals(GPU) && !isDevice(amount.resource()))
                .toList());
    }

    private static Demand.Amount part(int number, long units) {
        return new Demand.Amount(DEVICE + number, units);
    }

    private static Demand sorted(List<Demand.Amount> amounts) {
        amounts.sort(Comparator.comparing(Demand.Amount::resource));
        return new Demand(amounts);
    }
}
