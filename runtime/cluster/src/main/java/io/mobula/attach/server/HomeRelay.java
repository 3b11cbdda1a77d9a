package io.mobula.attach.server;

import io.mobula.attach.message.AttachCodec;
import io.mobula.attach.message.Connection;
import io.mobula.attach.message.DriverNeed;
import io.mobula.attach.message.Listening;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.core.id.ProcessId;
import io.mobula.watch.PendingRows;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Passes calls and printed lines of other processes on to the drivers that have this node as their home.
 *
 * <p>Thread safety: any thread. No method blocks, so that a slow driver delays no other.
 */
final class HomeRelay {
    /**
     * A driver that listens here.
     *
     * @param printers the processes that have printed for it
     * @param printing held while lines are written, so that at most one batch of them is ahead of a control event
     */
    private record Listener(Connection connection, Listening how, Set<ProcessId> printers, ReentrantLock printing) {}

    /** Shorter than the time that the command line waits for a node. */
    private static final Duration PENDING_LIMIT = Duration.ofSeconds(2);

    private final AttachHost host;
    private final Executor threads;
    private final Map<ProcessId, Listener> listeners = new ConcurrentHashMap<>();

    /** The open questions about the tasks that wait in drivers. */
    private final Map<Long, CompletableFuture<WatchAnswer.Tasks>> questions = new ConcurrentHashMap<>();

    private final AtomicLong lastQuestion = new AtomicLong();

    HomeRelay(AttachHost host, Executor threads) {
        this.host = host;
        this.threads = threads;
    }

    void listen(ProcessId driver, Connection connection, Listening how) {
        listeners.compute(
                driver,
                (_, before) -> !connection.isOpen()
                        ? before // a newer connection has taken the lease
                        : new Listener(
                                connection,
                                how,
                                before == null ? ConcurrentHashMap.newKeySet() : before.printers(),
                                new ReentrantLock(true)));
        how.submittedAs().ifPresent(job -> threads.execute(() -> host.connected(job, driver)));
    }

    /** Called when a connection of the driver has ended. */
    void connectionLost(ProcessId driver) {
        listeners.computeIfPresent(
                driver, (_, listener) -> listener.connection().isOpen() ? listener : null);
    }

    /** Completes when the processes that printed for the driver have sent their lines, as far as they answer. */
    CompletableFuture<ToDriver.Answer> collectPrinted(ProcessId driver) {
        Listener listener = listeners.get(driver);
        Set<ProcessId> printers = listener == null ? Set.of() : listener.printers();
        return CompletableFuture.allOf(printers.stream()
                        .map(printer -> CompletableFuture.runAsync(() -> host.collectPrinted(printer, driver), threads))
                        .toArray(CompletableFuture[]::new))
                .thenApply(_ -> new ToDriver.Done());
    }

    /** Adds the tasks that wait in the drivers to the node's own answer. */
    CompletableFuture<WatchAnswer> addPending(WatchAsk.Tasks ask, CompletableFuture<WatchAnswer> own) {
        if (!PendingRows.areWanted(ask)) return own;
        var parts = new ArrayList<>(List.of(own.thenApply(WatchAnswer.Tasks.class::cast)));
        listeners.forEach((driver, listener) -> {
            if (ask.filter().matchesJob(driver.toString())) parts.add(askPending(driver, listener, ask));
        });
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(_ -> WatchAnswer.Tasks.joined(
                        parts.stream().map(CompletableFuture::join).toList(), Math.min(ask.most(), WatchAsk.MOST)));
    }

    private CompletableFuture<WatchAnswer.Tasks> askPending(ProcessId driver, Listener listener, WatchAsk.Tasks ask) {
        WatchAnswer.Tasks silent = WatchAnswer.Tasks.silent(driver.toString());
        long question = lastQuestion.incrementAndGet();
        var answer = new CompletableFuture<WatchAnswer.Tasks>();
        questions.put(question, answer);
        threads.execute(() -> {
            if (!pass(listener, new ToDriver.ListPending(question, ask))) answer.complete(silent);
        });
        return answer.completeOnTimeout(silent, PENDING_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> questions.remove(question));
    }

    void pendingListed(ToNode.PendingListed reply) {
        CompletableFuture<WatchAnswer.Tasks> answer = questions.get(reply.question());
        if (answer != null) answer.complete(reply.tasks());
    }

    CompletableFuture<ToDriver.Answer> answer(ProcessId from, ToNode.AboutDriver message) {
        return CompletableFuture.supplyAsync(() -> handle(from, message), threads);
    }

    private ToDriver.Answer handle(ProcessId from, ToNode.AboutDriver message) {
        Listener listener = listeners.get(message.driver());
        return switch (message) {
            case ToNode.SendPrinted(ProcessId driver) -> {
                host.sendPrinted(driver);
                yield new ToDriver.Done();
            }
            case ToNode.CallDriver call ->
                listener != null && called(listener, from, call.need())
                        ? new ToDriver.Listens(listener.how())
                        : new ToDriver.NotHome();
            case ToNode.Lines lines ->
                listener != null && print(listener, new ToDriver.Printed(from, lines.lines()))
                        ? new ToDriver.Done()
                        : new ToDriver.NotHome();
        };
    }

    private static boolean called(Listener listener, ProcessId from, DriverNeed need) {
        if (need != DriverNeed.LINES) return pass(listener, new ToDriver.Dial(from, need));
        listener.printers().add(from);
        return true;
    }

    private static boolean print(Listener listener, ToDriver.Printed printed) {
        listener.printers().add(printed.from());
        listener.printing().lock();
        try {
            return pass(listener, printed);
        } finally {
            listener.printing().unlock();
        }
    }

    /** Returns false only if the driver cannot have received the whole message. */
    private static boolean pass(Listener listener, ToDriver.Relayed message) {
        try {
            listener.connection().write(AttachCodec.encode(AttachCodec.NO_ID, message));
            return true;
        } catch (IOException e) {
            listener.connection().fail("passing a message on failed: " + e.getMessage());
            return false;
        }
    }
}
