package io.mobula.controlapi.assets;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Reply;
import io.mobula.controlapi.operation.Texts;
import io.mobula.run.log.Claim;
import io.mobula.run.log.PoolShares;
import io.mobula.workflow.PoolStatus;
import io.mobula.workflow.Workflows;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The operations of {@code assets.yaml} that read pools. */
public record PoolOperations(Backend backend) implements Operations {
    record Summary(
            String name, OptionalInt slots, double intervalMillis, int holding, int waiting, List<String> workflows) {}

    record Use(String run, Optional<String> step, Optional<String> key, String priority, String state, Instant since) {}

    @Override
    public Map<String, Handler> handlers() {
        return Map.of("listPools", this::list, "listPoolSteps", this::steps);
    }

    private Reply list(ApiRequest request) {
        var pools = new TreeMap<String, PoolStatus>();
        Workflows.on(backend.session()).pools().forEach(pool -> pools.put(pool.name(), pool));
        boolean withIdle = Boolean.parseBoolean(request.query("idle").orElseThrow());
        var workflowsByPool = new HashMap<String, Set<String>>();
        Claim.all(backend.journal(), Claim.Kind.WORKFLOW).forEach((workflow, claim) -> {
            for (Claim.Pool pool : claim.pools()) {
                workflowsByPool
                        .computeIfAbsent(pool.name(), _ -> new TreeSet<>())
                        .add(workflow);
                if (withIdle) pools.putIfAbsent(pool.name(), idle(pool.name(), pool.size()));
            }
        });
        return Reply.json(Page.of(List.copyOf(pools.values()), request.paging())
                .map(pool -> new Summary(
                        pool.name(),
                        pool.slots(),
                        pool.interval().toSeconds() * 1e3 + pool.interval().toNanosPart() / 1e6,
                        pool.holding().size(),
                        pool.waiting().size(),
                        List.copyOf(workflowsByPool.getOrDefault(pool.name(), Set.of())))));
    }

    private static PoolStatus idle(String name, PoolShares.Size size) {
        OptionalInt slots = size.interval().isZero() ? OptionalInt.of(size.slots()) : OptionalInt.empty();
        return new PoolStatus(name, slots, size.interval(), List.of(), List.of());
    }

    private Reply steps(ApiRequest request) {
        List<PoolStatus.Use> uses = Workflows.on(backend.session()).pools().stream()
                .filter(pool -> pool.name().equals(request.path("name")))
                .flatMap(pool -> Stream.concat(pool.holding().stream(), pool.waiting().stream()))
                .toList();
        return Reply.json(Page.of(uses, request.paging())
                .map(use -> new Use(
                        use.run(),
                        Texts.unlessEmpty(use.step()),
                        Texts.unlessEmpty(use.key()),
                        Texts.word(use.priority()),
                        Texts.word(use.state()),
                        use.since())));
    }
}
