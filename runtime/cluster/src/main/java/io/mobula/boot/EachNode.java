package io.mobula.boot;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.attach.client.WatchClient;
import io.mobula.call.Access;
import io.mobula.core.control.ClusterView;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;

/** Asks several nodes or executors at the same time. */
record EachNode(List<ClusterView.Node> nodes, Access access) {
    record Answer<T>(ClusterView.Node node, T value) {}

    /**
     * The result of asking several nodes.
     *
     * @param given the answers, in the order of the view
     * @param silent the names of nodes that did not answer
     */
    record Answers<T>(List<Answer<T>> given, List<String> silent) {}

    Answers<WatchAnswer> ask(WatchAsk ask) {
        return each((_, client) -> client.ask(ask));
    }

    <T> Answers<T> each(BiFunction<ClusterView.Node, WatchClient, T> question) {
        var asked = new LinkedHashMap<ClusterView.Node, CompletableFuture<Optional<T>>>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ClusterView.Node node : nodes)
                asked.put(node, CompletableFuture.supplyAsync(() -> answer(node, question), threads));
        }
        var answers = new ArrayList<Answer<T>>();
        var silent = new ArrayList<String>();
        asked.forEach((node, answer) -> joined(answer)
                .ifPresentOrElse(given -> answers.add(new Answer<>(node, given)), () -> silent.add(node.name())));
        return new Answers<>(answers, silent);
    }

    private <T> Optional<T> answer(ClusterView.Node node, BiFunction<ClusterView.Node, WatchClient, T> question) {
        try (WatchClient client = WatchService.open(node, access)) {
            return Optional.of(question.apply(node, client));
        } catch (ConnectionException noAnswer) {
            if (noAnswer.code() == ErrorCode.ACCESS_DENIED) throw noAnswer;
            return Optional.empty();
        }
    }

    private static <T> Optional<T> joined(CompletableFuture<Optional<T>> answer) {
        try {
            return answer.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException own) throw own;
            throw e;
        }
    }
}
