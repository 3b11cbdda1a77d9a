package io.mobula.core.durable;

import io.mobula.core.message.DurableValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which nodes keep the copies of a durable value, and what one node fetches and deletes.
 *
 * <p>Every node computes the same answer from the list of nodes, so the log needs no table of copies. A node that joins or leaves changes the answer for few values.
 *
 * <p>Source: rendezvous hashing (Thaler and Ravishankar, 1998).
 */
public final class CopyRules {
    /** Nodes that keep each value. */
    public static final int COPIES = 2;

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private CopyRules() {}

    /**
     * Copies that one node has to fetch or delete.
     *
     * @param fetch values of which this node must have a copy and has none
     * @param delete hashes of copies that nobody needs
     */
    public record Plan(List<DurableValue> fetch, List<String> delete) {}

    /**
     * The facts from which one node decides which copies to fetch and delete.
     *
     * @param self the node's name
     * @param nodes names of the nodes that stay in the cluster
     * @param named values that an entry of a log names, by hash
     * @param claimedNanos when each local copy was last claimed, by hash
     * @param keepNanos how long a copy that no entry names stays after its last claim
     */
    public record Situation(
            String self,
            Set<String> nodes,
            Map<String, DurableValue> named,
            Map<String, Long> claimedNanos,
            long keepNanos) {}

    /** All nodes by their rank for this value: the first {@value #COPIES} keep it, the others follow when one of those cannot. */
    public static List<String> ranked(DurableValue value, Collection<String> nodes) {
        var ranked = new ArrayList<>(nodes);
        ranked.sort(order(value));
        return ranked;
    }

    public static Plan plan(Situation now, long nowNanos) {
        var fetch = new ArrayList<DurableValue>();
        for (DurableValue value : now.named().values()) {
            if (now.claimedNanos().containsKey(value.sha256())) continue;
            if (keepers(value, now.nodes()).contains(now.self())) fetch.add(value);
        }
        var delete = new ArrayList<String>();
        now.claimedNanos().forEach((sha256, claimed) -> {
            if (!now.named().containsKey(sha256) && nowNanos - claimed >= now.keepNanos()) delete.add(sha256);
        });
        return new Plan(fetch, delete);
    }

    /** The nodes that keep the value. */
    public static List<String> keepers(DurableValue value, Collection<String> nodes) {
        Comparator<String> order = order(value);
        var first = new ArrayList<String>();
        for (String node : nodes) {
            if (first.size() == COPIES && order.compare(node, first.getLast()) > 0) continue;
            first.add(node);
            first.sort(order);
            if (first.size() > COPIES) first.removeLast();
        }
        return first;
    }

    private static Comparator<String> order(DurableValue value) {
        long ofValue = fnv(FNV_OFFSET, value.sha256());
        return Comparator.comparingLong((String node) -> weight(ofValue, node)).thenComparing(node -> node);
    }

    private static long fnv(long start, String text) {
        long hash = start;
        for (int i = 0; i < text.length(); i++) hash = (hash ^ text.charAt(i)) * FNV_PRIME;
        return hash;
    }

    private static long weight(long ofValue, String node) {
        long hash = fnv(ofValue, node);
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        return hash ^ (hash >>> 33);
    }
}
