package io.mobula.attach.client;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * A driver's unanswered requests to the directory and to its leader. They are sent to the driver's home node in order, and again to the
 * next home if that node is lost before it answers.
 *
 * <p>Thread safety: any thread; no method blocks. Answers are completed on their own threads, so that a callback may
 * wait for the next answer.
 */
final class DirectoryRequests implements AutoCloseable {
    /** The largest number of open requests. Further ones fail at once. */
    static final int LIMIT = 10_000;

    private final ExecutorService answers = Executors.newVirtualThreadPerTaskExecutor();

    /** Guarded by this, like all fields below. */
    private final Map<Long, Pending<?>> pending = new LinkedHashMap<>();

    private long lastNumber;
    private Optional<Link> home = Optional.empty();
    private Optional<MobulaException> over = Optional.empty();

    /** @param read returns the content of an answer of the expected kind */
    private record Pending<T>(
            long number, ToNode request, Function<ToDriver.Answer, Optional<T>> read, CompletableFuture<T> answer) {}

    CompletionStage<DirectoryReply> ask(DirectoryRequest request) {
        return ask(
                new ToNode.AskDirectory(request),
                answer -> answer instanceof ToDriver.Replied(DirectoryReply reply)
                        ? Optional.of(reply)
                        : Optional.empty());
    }

    CompletionStage<OperationAnswer> operate(Operation operation) {
        return ask(
                new ToNode.Operate(operation),
                answer -> answer instanceof ToDriver.Operated(OperationAnswer done)
                        ? Optional.of(done)
                        : Optional.empty());
    }

    private synchronized <T> CompletionStage<T> ask(ToNode request, Function<ToDriver.Answer, Optional<T>> read) {
        if (over.isPresent()) return CompletableFuture.failedFuture(over.get());
        if (pending.size() >= LIMIT) {
            String message = "A request to the directory was refused: " + LIMIT
                    + " others are still unanswered. Check that the control node runs.";
            return CompletableFuture.failedFuture(new ConnectionException(ErrorCode.CONNECTION_REFUSED, message, null));
        }
        var one = new Pending<T>(++lastNumber, request, read, new CompletableFuture<>());
        pending.put(one.number(), one);
        home.ifPresent(link -> send(one, link));
        return one.answer();
    }

    /** Sets the driver's new home node and sends it all open requests. */
    synchronized void setHome(Link link) {
        if (over.isPresent()) return;
        home = Optional.of(link);
        List.copyOf(pending.values()).forEach(one -> send(one, link));
    }

    private void send(Pending<?> one, Link link) {
        var _ = link.requestSoon(one.request()).whenComplete((answer, broken) -> {
            if (broken == null) answered(one, answer, link);
        });
    }

    private <T> void answered(Pending<T> one, ToDriver.Answer answer, Link link) {
        Optional<T> reply = one.read().apply(answer);
        if (reply.isPresent()) {
            end(one, () -> one.answer().complete(reply.get()));
            return;
        }
        // A node that leaves the cluster cannot answer. Its connection will end soon, and the next home gets the
        // request.
        if (answer instanceof ToDriver.Failed left && left.code().equals(ErrorCode.SESSION_CLOSED.name())) return;
        MobulaException refusal =
                answer instanceof ToDriver.Failed failed ? Link.refused(failed) : Link.unexpected(link.node());
        end(one, () -> one.answer().completeExceptionally(refusal));
    }

    private synchronized void end(Pending<?> one, Runnable completion) {
        if (pending.remove(one.number()) != null) answers.execute(completion);
    }

    /** Fails all open and later requests. */
    synchronized void fail(MobulaException cause) {
        if (over.isPresent()) return;
        over = Optional.of(cause);
        pending.values().forEach(one -> answers.execute(() -> one.answer().completeExceptionally(cause)));
        pending.clear();
        answers.shutdown();
    }

    @Override
    public void close() {
        fail(new ConnectionException(
                ErrorCode.CONNECTION_REFUSED,
                "A request to the directory cannot be answered: this session is closed. Ask before close().",
                null));
    }
}
