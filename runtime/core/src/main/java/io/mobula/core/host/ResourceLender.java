package io.mobula.core.host;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.GpuDevices;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Lends a node's resources to its executor processes, so that no resource is used twice (RES-2).
 *
 * <p>Requests are served in the order of arrival. The first one gets what is free; the other executors are asked to return the rest. A request that waits for GPUs holds up only
 * other requests for GPUs. The lender chooses the devices (RES-4).
 *
 * <p>Confined: one thread at a time.
 */
public final class ResourceLender {
    /** A message to an executor. */
    public sealed interface Order {
        record Lend(ProcessId to, Demand units) implements Order {}

        record AskBack(ProcessId from, Demand units) implements Order {}
    }

    private final Demand all;
    private final long gpuUnits;
    private final Map<ProcessId, Demand> lent = new TreeMap<>();
    private final Map<ProcessId, Demand> askedBack = new TreeMap<>();
    /** Resources that each executor lacks, the oldest request first. */
    private final LinkedHashMap<ProcessId, Demand> waiting = new LinkedHashMap<>();

    /** @param capacity of the node */
    public ResourceLender(Demand capacity) {
        this.all = BorrowedResources.shared(capacity);
        this.gpuUnits = capacity.gpus();
    }

    /** Records what the executor lacks and replaces its previous request. An empty request only withdraws that. */
    public List<Order> asked(ProcessId executor, Demand lacking) {
        if (lacking.amounts().isEmpty()) waiting.remove(executor);
        else waiting.put(executor, lacking); // keeps its place in the order
        return serve();
    }

    public List<Order> gaveBack(ProcessId executor, Demand units) {
        if (!lent.containsKey(executor)) return List.of(); // the executor has ended
        lent.computeIfPresent(executor, (_, has) -> Amounts.minus(has, units));
        askedBack.computeIfPresent(executor, (_, wanted) -> beyond(wanted, units));
        return serve();
    }

    /** Takes back everything that an ended executor had borrowed. */
    public List<Order> ended(ProcessId executor) {
        lent.remove(executor);
        waiting.remove(executor);
        askedBack.remove(executor);
        return serve();
    }

    /** The parts of the GPUs that are lent. */
    public Demand lentDevices() {
        return GpuDevices.in(Amounts.sum(List.copyOf(lent.values())));
    }

    private List<Order> serve() {
        var orders = new ArrayList<Order>();
        boolean devicesAwaited = false;
        for (ProcessId executor : List.copyOf(waiting.keySet())) {
            Demand request = waiting.get(executor);
            if (devicesAwaited && request.gpus() > 0) continue;
            Optional<Demand> devices = GpuDevices.choose(freeDevices(), request.gpus());
            if (devices.isEmpty()) {
                askBackDevices(orders);
                devicesAwaited = true;
                continue;
            }
            Demand missing = beyond(GpuDevices.without(request), free());
            if (!missing.amounts().isEmpty()) {
                askBack(executor, missing, orders);
                return orders;
            }
            Demand loan = Amounts.sum(GpuDevices.without(request), devices.get());
            waiting.remove(executor);
            lent.merge(executor, loan, Amounts::sum);
            orders.add(new Order.Lend(executor, loan));
        }
        return orders;
    }

    /** Asks for all devices, because nobody knows which one will be free first. */
    private void askBackDevices(List<Order> orders) {
        lent.forEach((executor, has) -> {
            Demand devices = beyond(GpuDevices.in(has), askedBack.getOrDefault(executor, Demand.NONE));
            if (devices.amounts().isEmpty()) return;
            askedBack.merge(executor, devices, Amounts::sum);
            orders.add(new Order.AskBack(executor, devices));
        });
    }

    private long[] freeDevices() {
        long[] room = GpuDevices.room(gpuUnits);
        for (Demand has : lent.values()) GpuDevices.add(room, has, -1);
        return room;
    }

    /** Asks other executors, one after the other, to return what is missing. Earlier requests that are still open are subtracted first. */
    private void askBack(ProcessId but, Demand missing, List<Order> orders) {
        Demand left = missing;
        for (Demand coming : askedBack.values()) left = beyond(left, coming);
        for (Map.Entry<ProcessId, Demand> holder : lent.entrySet()) {
            ProcessId executor = holder.getKey();
            Demand part = common(left, beyond(holder.getValue(), askedBack.getOrDefault(executor, Demand.NONE)));
            if (executor.equals(but) || part.amounts().isEmpty()) continue;
            askedBack.merge(executor, part, Amounts::sum);
            orders.add(new Order.AskBack(executor, part));
            left = beyond(left, part);
        }
    }

    private Demand free() {
        Demand free = all;
        for (Demand has : lent.values()) free = Amounts.minus(free, GpuDevices.without(has));
        return free;
    }

    /** The part of {@code one} that {@code other} does not cover. */
    private static Demand beyond(Demand one, Demand other) {
        return each(one, amount -> amount.units() - other.units(amount.resource()));
    }

    private static Demand common(Demand one, Demand other) {
        return each(one, amount -> Math.min(amount.units(), other.units(amount.resource())));
    }

    private static Demand each(Demand of, ToLongFunction<Demand.Amount> units) {
        return new Demand(of.amounts().stream()
                .map(amount -> new Demand.Amount(amount.resource(), Math.max(0, units.applyAsLong(amount))))
                .filter(amount -> amount.units() > 0)
                .toList());
    }
}
