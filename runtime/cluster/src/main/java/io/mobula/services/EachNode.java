package io.mobula.services;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.attach.client.StatusClient;
import io.mobula.attach.client.WatchClient;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.cli.job.Target;
import io.mobula.core.control.ClusterView;
import io.mobula.driver.ConnectTarget;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Asks several nodes or executors at the same time. */
record EachNode(List<ClusterView.Node> nodes, StatusClient.Entry entry, Access access) {
    record Answer<T>(ClusterView.Node node, T value) {}

    /**
     * The result of asking several nodes.
     *
     * @param given the answers, in the order of the view
     * @param silent the names of nodes that did not answer
     * @param causes the failure of each of those nodes
     */
    record Answers<T>(List<Answer<T>> given, List<String> silent, List<ConnectionException> causes) {}

    /** All nodes and executors that the target's node knows. */
    static EachNode of(Target target) {
        Access access = Accesses.of(target);
        var entry = StatusClient.enter(NodeChoice.of(target), access, WatchService.TIMEOUT);
        return new EachNode(entry.view().processes(), entry, access);
    }

    EachNode only(Predicate<ClusterView.Node> filter) {
        return new EachNode(nodes.stream().filter(filter).toList(), entry, access);
    }

    Answers<WatchAnswer> ask(WatchAsk ask) {
        return each((_, client) -> client.ask(ask));
    }

    <T> Answers<T> each(BiFunction<ClusterView.Node, WatchClient, T> question) {
        var asked = new LinkedHashMap<ClusterView.Node, CompletableFuture<T>>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ClusterView.Node node : nodes)
                asked.put(node, CompletableFuture.supplyAsync(() -> answer(node, question), threads));
        }
        var answers = new ArrayList<Answer<T>>();
        var silent = new ArrayList<String>();
        var causes = new ArrayList<ConnectionException>();
        asked.forEach((node, answer) -> {
            try {
                answers.add(new Answer<>(node, joined(answer)));
            } catch (ConnectionException noAnswer) {
                if (noAnswer.code() == ErrorCode.ACCESS_DENIED) throw noAnswer;
                silent.add(node.name());
                causes.add(noAnswer);
            }
        });
        return new Answers<>(answers, silent, causes);
    }

    private <T> T answer(ClusterView.Node node, BiFunction<ClusterView.Node, WatchClient, T> question) {
        try (WatchClient client = WatchClient.open(address(node), access, WatchService.TIMEOUT)) {
            return question.apply(node, client);
        }
    }

    /**
     * A Unix socket that has answered is used again, so that this node needs no TLS. A TCP address is not, because it may
     * be that of a load balancer.
     */
    private Address address(ClusterView.Node node) {
        boolean hasSocket =
                entry.address() instanceof Address.Unix && node.process().equals(entry.process());
        return hasSocket ? entry.address() : ConnectTarget.parse(node.address());
    }

    private static <T> T joined(CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException own) throw own;
            throw e;
        }
    }
}
