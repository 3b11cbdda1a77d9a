package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import java.util.Optional;
import java.util.UUID;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * The answers to recent requests. A request that is repeated because its answer was lost gets the same answer and is not executed twice.
 *
 * @param order the requests, oldest first
 */
public record RecentRequests(TreePMap<UUID, ProcessId> answers, TreePVector<UUID> order) {
    /** Maximum number of answers. Requests are repeated only for some seconds, and fewer are made in that time. */
    public static final int LIMIT = 4_096;

    public static final RecentRequests NONE = new RecentRequests(TreePMap.empty(), TreePVector.empty());

    public Optional<ProcessId> answer(UUID request) {
        return Optional.ofNullable(answers.get(request));
    }

    /** Adds the answer to a request that has none. */
    public RecentRequests with(UUID request, ProcessId answer) {
        if (order.size() < LIMIT) return new RecentRequests(answers.plus(request, answer), order.plus(request));
        return new RecentRequests(
                answers.minus(order.getFirst()).plus(request, answer),
                order.minus(0).plus(request));
    }
}
