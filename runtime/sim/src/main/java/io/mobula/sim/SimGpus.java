package io.mobula.sim;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks RES-4 by the device numbers that bodies and actors are told, without the core's own counts. */
final class SimGpus {
    private record Device(ProcessId host, int number) {}

    private record Use(List<Device> devices, long unitsOfEach) {}

    private final IdentityHashMap<Object, Use> uses = new IdentityHashMap<>();
    private final Map<Device, Long> used = new HashMap<>();

    /** @param user a task whose body begins, or an actor whose factory does */
    void began(ProcessId host, Object user, Demand demand, Optional<List<Integer>> given) {
        List<Integer> numbers = given.orElseThrow();
        if (numbers.size() != Math.ceilDiv(demand.gpus(), Demand.UNIT))
            throw new IllegalStateException("RES-4: " + user + " asks for " + demand + " and has the GPUs " + numbers);
        var use = new Use(
                numbers.stream().map(number -> new Device(host, number)).toList(),
                Math.min(demand.gpus(), Demand.UNIT));
        uses.put(user, use);
        for (Device device : use.devices)
            if (used.merge(device, use.unitsOfEach, Long::sum) > Demand.UNIT)
                throw new IllegalStateException("RES-4: " + user + " overfills " + device);
    }

    void ended(Object user) {
        Use use = uses.remove(user);
        if (use != null) for (Device device : use.devices) used.merge(device, -use.unitsOfEach, Long::sum);
    }
}
