package io.mobula.core.host;

import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.host.HostEvent.BundleAssigned;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The placement-group bundles that are reserved on this node. */
final class Bundles {
    private final Map<BundleId, HostedBundle> bundles = new TreeMap<>(BundleId.ORDER);
    private final ResourcePool node;
    private final HostEffects out;

    Bundles(ResourcePool node, HostEffects out) {
        this.node = node;
        this.out = out;
    }

    /** The bundle if tasks and actors may start in it, else null. */
    @Nullable
    HostedBundle reserved(BundleId id) {
        HostedBundle bundle = bundles.get(id);
        return bundle != null && bundle.reserved && !bundle.withdrawn ? bundle : null;
    }

    void assigned(BundleAssigned assigned) {
        BundleId id = assigned.bundle();
        int epoch = assigned.epoch();
        HostedBundle known = bundles.get(id);
        if (known != null && known.withdrawn) {
            known.wantedAgain = epoch; // its resources are returned first
            return;
        }
        if (known == null) {
            var bundle = new HostedBundle(assigned, node);
            bundles.put(id, bundle);
            node.await(bundle);
        } else if (epoch > known.epoch) {
            known.epoch = epoch;
            if (known.reserved) report(known);
        }
    }

    /** Called when the bundle has its resources. */
    void admitted(HostedBundle bundle) {
        bundle.reserved = true;
        report(bundle);
    }

    private void report(HostedBundle bundle) {
        var reserved = new DirectoryRequest.BundleReserved(bundle.id, bundle.epoch);
        out.shell().bundleReserved(reserved, node.gpus.numbers(bundle.devices()));
    }

    void processStarted(DirectoryRequest.BundleReserved process) {
        HostedBundle bundle = bundles.get(process.bundle());
        if (bundle != null && bundle.reserved && bundle.gpuUnits() > 0) bundle.processes.add(process);
    }

    /** Returns true if resources went back to the node. */
    boolean processEnded(DirectoryRequest.BundleReserved process) {
        HostedBundle bundle = bundles.get(process.bundle());
        return bundle != null && bundle.processes.remove(process) && settle(bundle);
    }

    /** Withdraws the bundle. Returns it if it held resources and was not withdrawn before. */
    Optional<HostedBundle> withdraw(BundleId id, int before) {
        HostedBundle bundle = bundles.get(id);
        if (bundle == null || bundle.withdrawn || bundle.epoch >= before) return Optional.empty();
        bundle.withdrawn = true;
        if (!bundle.reserved) {
            node.leave(bundle);
            bundles.remove(id);
            return Optional.empty();
        }
        return Optional.of(bundle);
    }

    List<BundleId> of(GroupId group) {
        var ids = new ArrayList<BundleId>();
        for (BundleId id : bundles.keySet()) if (id.group().equals(group)) ids.add(id);
        return ids;
    }

    /** Returns the free CPU of a withdrawn bundle to the node at once, because the bundle's last tasks may wait for tasks that need it. */
    boolean returnFreeCpu(HostedBundle bundle) {
        if (!bundle.withdrawn || bundles.get(bundle.id) != bundle) return false;
        long free = Math.max(0, bundle.pool.slots.freeUnits("cpu"));
        long change = free - bundle.cpuReturned;
        bundle.cpuReturned = free;
        node.lendCpu(bundle, change);
        return change > 0;
    }

    /** Returns all resources of a withdrawn bundle to the node once nothing in the bundle uses them. */
    boolean settle(HostedBundle bundle) {
        if (!bundle.withdrawn || !bundle.pool.isIdle() || bundles.get(bundle.id) != bundle) return false;
        if (!bundle.processes.isEmpty()) return false;
        bundles.remove(bundle.id);
        node.lendCpu(bundle, -bundle.cpuReturned);
        node.letGo(bundle);
        node.gpus.give(bundle.devices());
        if (bundle.wantedAgain > 0)
            assigned(new BundleAssigned(bundle.id, bundle.job(), bundle.wantedAgain, bundle.pool.capacity));
        return true;
    }

    /** Groups with a bundle that still waits for its resources. */
    Set<GroupId> unreserved() {
        return bundles.values().stream()
                .filter(bundle -> !bundle.reserved)
                .map(bundle -> bundle.id.group())
                .collect(Collectors.toSet());
    }

    boolean anyReserved() {
        return bundles.values().stream().anyMatch(bundle -> bundle.reserved);
    }

    void forEach(Consumer<HostedBundle> each) {
        bundles.values().forEach(each);
    }

    @Override
    public String toString() {
        return bundles.values().toString();
    }
}
