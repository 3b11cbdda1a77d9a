package io.mobula.sim;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.Selector;
import io.mobula.core.message.Share;
import io.mobula.core.owner.Shape.Anywhere;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Defines the resources and labels of simulated nodes, and generates random demands for tasks. */
final class SimResources {
    private static final List<String> SELECTORS = List.of(
            "zone=a",
            "zone!=a",
            "zone in (a,c)",
            "ssd",
            "!ssd",
            "node=node-2",
            "zone=b,!ssd",
            "node in (node-1,node-3)");

    /** The weights and quotas of the drivers' jobs. One job is limited to half of each node. */
    private static final List<JobShare> JOB_SHARES =
            List.of(new JobShare(Share.EQUAL, JobShare.ALL / 2), new JobShare(3 * Share.EQUAL, JobShare.ALL));

    private static final List<Long> GPU_UNITS = List.of(2 * Demand.UNIT, Demand.UNIT * 6 / 10, Demand.UNIT / 3);

    /** The resources that a task needs, and the strategy for choosing its node. */
    record Kind(Demand demand, Anywhere strategy) {}

    private SimResources() {}

    /**
     * A node's capacity: two CPUs, two GPUs, and labels for its name, its zone and, on node 3, an SSD. Empty for a
     * driver.
     */
    static Demand capacity(ProcessId process) {
        if (!process.isNode()) return Demand.NONE;
        var amounts = new TreeMap<String, Long>();
        amounts.put("cpu", 2 * Demand.UNIT);
        amounts.put("gpu", 2 * Demand.UNIT);
        amounts.put(Selector.label(Selector.NODE, "node-" + process.number()), Selector.PLENTY);
        amounts.put(Selector.label("zone", process.number() % 2 == 1 ? "a" : "b"), Selector.PLENTY);
        if (process.number() == 3) amounts.put(Selector.label("ssd", "yes"), Selector.PLENTY);
        return demand(amounts);
    }

    static Kind any(SplittableRandom random) {
        var amounts = new TreeMap<String, Long>();
        amounts.put("cpu", random.nextInt(4) == 0 ? 2 * Demand.UNIT : Demand.UNIT / random.nextInt(1, 3));
        if (random.nextInt(3) == 0) amounts.put("gpu", GPU_UNITS.get(random.nextInt(GPU_UNITS.size())));
        if (random.nextInt(2) == 0)
            for (Selector.Term term : selector(random).terms()) amounts.put(term.resource(), 1L);
        if (random.nextInt(3) == 0)
            for (Selector.Term term : selector(random).terms()) amounts.put(term.asPreference(), 1L);
        return new Kind(demand(amounts), random.nextInt(3) == 0 ? Anywhere.SPREAD : Anywhere.ANYWHERE);
    }

    private static Selector selector(SplittableRandom random) {
        return Selector.parse(SELECTORS.get(random.nextInt(SELECTORS.size())));
    }

    static Optional<Share> share(ProcessId owner) {
        return owner.isNode()
                ? Optional.empty()
                : Optional.of(new Share(owner, JOB_SHARES.get(owner.number() % JOB_SHARES.size())));
    }

    private static Demand demand(Map<String, Long> amounts) {
        return new Demand(amounts.entrySet().stream()
                .map(amount -> new Demand.Amount(amount.getKey(), amount.getValue()))
                .toList());
    }
}
