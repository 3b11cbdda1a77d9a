package io.mobula.services;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.attach.client.StatusClient;
import io.mobula.call.Address;
import io.mobula.cli.job.Target;
import io.mobula.driver.ConnectTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Chooses the node that a command asks, if its address is a list. */
final class NodeChoice {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The time that a node has to answer before the next one is asked, too. */
    private static final Duration HEAD_START = Duration.ofMillis(500);

    private NodeChoice() {}

    static Address of(Target target) {
        return firstToAnswer(
                ConnectTarget.parseAll(target.address()),
                node -> StatusClient.view(node, Accesses.of(target), TIMEOUT));
    }

    /**
     * Asks the nodes in their order, and returns the first that answers. A single node is returned without a question.
     *
     * @param ask throws if the node does not answer
     */
    static Address firstToAnswer(List<Address> nodes, Consumer<Address> ask) {
        if (nodes.size() == 1) return nodes.getFirst();
        var questions = new ExecutorCompletionService<Address>(Thread::startVirtualThread);
        var failures = new ArrayList<Throwable>();
        for (int asked = 0; failures.size() < nodes.size(); ) {
            if (asked < nodes.size()) {
                Address node = nodes.get(asked++);
                var _ = questions.submit(() -> ask.accept(node), node);
            }
            try {
                Future<Address> ended = questions.poll(HEAD_START.toMillis(), TimeUnit.MILLISECONDS);
                if (ended != null) return ended.get();
            } catch (ExecutionException failed) {
                failures.add(failed.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new WaitInterruptedException(ErrorCode.WAIT_INTERRUPTED, "The command was interrupted.", e);
            }
        }
        throw noneAnswers(failures);
    }

    private static ConnectionException noneAnswers(List<Throwable> failures) {
        Throwable first = failures.getFirst();
        String reasons = failures.stream()
                .map(each -> "\n  " + (each instanceof ConnectionException known ? known.detail() : each.toString()))
                .collect(Collectors.joining());
        return new ConnectionException(
                first instanceof ConnectionException known ? known.code() : ErrorCode.CONNECTION_REFUSED,
                "None of the " + failures.size() + " nodes can be asked:" + reasons,
                first);
    }
}
