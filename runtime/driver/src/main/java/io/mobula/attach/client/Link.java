package io.mobula.attach.client;

import io.mobula.api.error.CodeException;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.ProjectName;
import io.mobula.attach.message.AttachCodec;
import io.mobula.attach.message.AttachCodec.Numbered;
import io.mobula.attach.message.AttachProtocolException;
import io.mobula.attach.message.AttachTiming;
import io.mobula.attach.message.Connection;
import io.mobula.attach.message.LoanNotifier;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.Answer;
import io.mobula.call.ClusterGate;
import io.mobula.call.Dialer;
import io.mobula.call.Purpose;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.share.Allowances;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The client's end of an attached connection: sends requests to a node and receives answers and events.
 *
 * <p>Thread safety: any thread may ask. {@code events} is called in order by the link's reading thread.
 */
final class Link implements AutoCloseable {
    private static final Duration GOODBYE_TIMEOUT = Duration.ofSeconds(2);
    private static final Logger LOG = LazyLogger.of(Link.class);
    private final Address node;
    private final ProcessId process;
    private final Connection connection;
    private final Consumer<StateUpdate> events;
    private volatile Consumer<ToDriver.Relayed> relayed = _ -> {};
    private volatile LoanNotifier loans = NO_LOANS;

    // Guarded by this.
    private Optional<Allowances> allowances = Optional.empty();
    private Optional<Consumer<Allowances>> allowanceReceiver = Optional.empty();

    private final AtomicLong lastId = new AtomicLong(AttachCodec.NO_ID);
    private final Map<Long, CompletableFuture<ToDriver.Answer>> asked = new ConcurrentHashMap<>();
    private final CompletableFuture<String> broken = new CompletableFuture<>();

    private static final LoanNotifier NO_LOANS = new LoanNotifier() {
        @Override
        public void lent(Demand units) {}

        @Override
        public void wantedBack(Demand units) {}
    };

    private Link(Address node, Answer.Welcome welcome, Connection connection, Consumer<StateUpdate> events) {
        this.process = welcome.self();
        this.node = node;
        this.connection = connection;
        this.events = events;
    }

    /** @throws ConnectionException if the handshake fails or takes too long */
    static Link open(Dialer dialer, Address node, Duration timeout, AttachTiming timing, Consumer<StateUpdate> events) {
        return over(dialer.dial(node, new Purpose.Attach(), timeout), node, timing, events);
    }

    /** A link for questions alone: the node pushes no events over it. */
    static Link open(Dialer dialer, Address node, Duration timeout) {
        return open(dialer, node, timeout, AttachTiming.DEFAULT, _ -> {});
    }

    /** A link of the command line, to a node of any cluster. */
    static Link open(Address node, Access access, Duration timeout) {
        return open(ClusterGate.ANY, node, access, timeout);
    }

    /** A link of the command line, whose answers are limited to the project of the access. */
    static Link open(UUID cluster, Address node, Access access, Duration timeout) {
        Link link = open(StatusClient.dialer(cluster, access), node, timeout);
        try {
            access.project().ifPresent(project -> link.show(project, timeout));
            return link;
        } catch (RuntimeException e) {
            link.close();
            throw e;
        }
    }

    private void show(ProjectName project, Duration timeout) {
        ask(new ToNode.Show(project), timeout, ToDriver.Done.class);
    }

    /** Uses a connection after its handshake. */
    static Link over(Dialer.Dialed dialed, Address node, AttachTiming timing, Consumer<StateUpdate> events) {
        var link = new Link(node, dialed.welcome(), new Connection(dialed.channel(), timing), events);
        link.connection.startPings(AttachCodec.encode(AttachCodec.NO_ID, new ToNode.Ping()));
        Threads.startForSocket("attach-to-" + node, link::read);
        return link;
    }

    /** Ignores silence of the node. For an executor, which notices the end of its node by other means. */
    void isWithItsNode() {
        connection.ignoreSilence();
    }

    /** Sets the receiver of messages about lent resources. Must be called before any are requested. */
    void setLoanNotifier(LoanNotifier borrower) {
        loans = borrower;
    }

    /** Sets the receiver of allowances, and gives it the latest that have arrived before. */
    synchronized void onAllowances(Consumer<Allowances> receiver) {
        allowanceReceiver = Optional.of(receiver);
        allowances.ifPresent(receiver);
    }

    private synchronized void allowed(Allowances latest) {
        allowances = Optional.of(latest);
        allowanceReceiver.ifPresent(receiver -> receiver.accept(latest));
    }

    /** Sets the receiver of messages that the home passes on. Must be called before {@link ToNode.Listen} is sent. */
    void onRelayed(Consumer<ToDriver.Relayed> receiver) {
        relayed = receiver;
    }

    /** Completes with the reason when the link no longer works. */
    CompletableFuture<String> broken() {
        return broken;
    }

    Address node() {
        return node;
    }

    /** The node at the other end. */
    ProcessId process() {
        return process;
    }

    private void read() {
        String reason = "the node closed the connection";
        try {
            while (connection.isOpen()) {
                Optional<byte[]> bytes = connection.read();
                if (bytes.isEmpty()) break;
                take(AttachCodec.toDriver(bytes.get()));
            }
        } catch (IOException e) {
            reason = connection.isOpen() ? String.valueOf(e.getMessage()) : connection.closeReason();
        } finally {
            end(reason);
        }
    }

    private void take(Numbered<ToDriver> message) throws AttachProtocolException {
        switch (message.message()) {
            case ToDriver.Ping _ -> {}
            case ToDriver.Update pushed -> events.accept(pushed.changes());
            case ToDriver.Relayed pushed -> relayed.accept(pushed);
            case ToDriver.Lent(Demand units) -> loans.lent(units);
            case ToDriver.Allowed(Allowances latest) -> allowed(latest);
            case ToDriver.WantedBack(Demand units) -> loans.wantedBack(units);
            case ToDriver.Answer answer -> {
                CompletableFuture<ToDriver.Answer> question = asked.remove(message.id());
                if (question != null) {
                    question.complete(answer);
                } else if (answer instanceof ToDriver.Failed failed) {
                    throw new AttachProtocolException(failed.text());
                } else {
                    throw new AttachProtocolException("the node sent an answer without a question");
                }
            }
        }
    }

    /**
     * Completes {@code broken} first and the questions afterwards, because {@link #request} adds its question before it
     * checks {@code broken}.
     */
    private void end(String reason) {
        connection.fail(reason);
        broken.complete(connection.closeReason());
        asked.values().forEach(question -> question.completeExceptionally(new IOException(connection.closeReason())));
    }

    /**
     * Sends a question and returns its future answer, which fails with an {@code IOException} if the link breaks.
     * Blocks while the other end does not read.
     */
    CompletableFuture<ToDriver.Answer> request(ToNode message) {
        long id = lastId.incrementAndGet();
        var question = new CompletableFuture<ToDriver.Answer>();
        asked.put(id, question);
        try {
            connection.write(AttachCodec.encode(id, message));
            // a question that was answered before the link broke keeps its answer
            if (broken.isDone() && !question.isDone()) throw new IOException(connection.closeReason());
        } catch (IOException e) {
            asked.remove(id);
            connection.fail("writing to it failed: " + e.getMessage());
            question.completeExceptionally(e);
        }
        return question;
    }

    /** Like {@link #request}, but does not block. Questions are sent in the order of the calls. */
    CompletableFuture<ToDriver.Answer> requestSoon(ToNode message) {
        long id = lastId.incrementAndGet();
        var question = new CompletableFuture<ToDriver.Answer>();
        asked.put(id, question);
        // If the link has ended already, its channel is closed and the write fails.
        var _ = connection.send(() -> AttachCodec.encode(id, message)).exceptionally(failure -> {
            asked.remove(id);
            connection.fail("writing to it failed: " + failure.getMessage());
            question.completeExceptionally(failure);
            return null;
        });
        return question;
    }

    /** @throws ConnectionException if no answer comes in time or the link breaks; the link is then closed */
    ToDriver.Answer ask(ToNode message, Duration timeout) {
        try {
            return request(message).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            close();
            throw failure(ErrorCode.CONNECTION_TIMED_OUT, "no answer within " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
            throw failure(ErrorCode.CONNECTION_REFUSED, "the wait was interrupted", e);
        } catch (ExecutionException e) {
            throw failure(ErrorCode.CONNECTION_REFUSED, connection.closeReason(), e);
        }
    }

    /**
     * Waits until the node has sent the state of the cluster, which follows the answer that gave this process its identity.
     *
     * @param known completed by the receiver of the events
     * @throws ConnectionException if the state does not come in time, or the link breaks
     */
    void awaitState(CompletableFuture<?> known, Duration timeout) {
        try {
            CompletableFuture.anyOf(known, broken).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw failure(ErrorCode.CONNECTION_TIMED_OUT, "no list of nodes within " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(ErrorCode.CONNECTION_REFUSED, "the wait was interrupted", e);
        }
        if (!known.isDone())
            throw failure(ErrorCode.CONNECTION_REFUSED, connection.closeReason(), new IOException(broken.join()));
    }

    /**
     * Like {@link #ask(ToNode, Duration)}, for a question with one kind of answer.
     *
     * @throws MobulaException also if the node refuses
     */
    <T extends ToDriver.Answer> T ask(ToNode message, Duration timeout, Class<T> wanted) {
        return answer(wanted, ask(message, timeout), node);
    }

    static <T extends ToDriver.Answer> T answer(Class<T> wanted, ToDriver.Answer answer, Address node) {
        if (wanted.isInstance(answer)) return wanted.cast(answer);
        throw answer instanceof ToDriver.Failed failed ? refused(failed) : unexpected(node);
    }

    private ConnectionException failure(ErrorCode code, String reason, Exception cause) {
        String message = "Node " + node + " did not answer: " + reason + ". Check that it runs, or ask another node.";
        return new ConnectionException(code, message, cause);
    }

    /** Converts a refusal to an exception. */
    static MobulaException refused(ToDriver.Failed failed) {
        if (failed.code().equals(ErrorCode.CLASS_TOO_NEW.name()))
            return new CodeException(ErrorCode.CLASS_TOO_NEW, failed.text(), null);
        return new ConnectionException(code(failed), failed.text(), null);
    }

    static ConnectionException unexpected(Address node) {
        String message = "Node " + node + " sent an answer of the wrong kind. Use the same release on both sides.";
        return new ConnectionException(ErrorCode.FRAME_INVALID, message, null);
    }

    /**
     * The refusal's code. Codes of other areas become {@code CONNECTION_REFUSED}; the text is
     * kept.
     */
    private static ErrorCode code(ToDriver.Failed failed) {
        return Arrays.stream(ErrorCode.values())
                .filter(code -> code.name().equals(failed.code()) && code.type() == ConnectionException.class)
                .findFirst()
                .orElse(ErrorCode.CONNECTION_REFUSED);
    }

    /** Sends a message that has no answer. It is lost if the link breaks. */
    void tell(ToNode message) {
        try {
            connection.write(AttachCodec.encode(AttachCodec.NO_ID, message));
        } catch (IOException e) {
            connection.fail("writing to it failed: " + e.getMessage());
        }
    }

    void sayGoodbye(ProcessId driver) {
        try {
            if (!broken().isDone()) ask(new ToNode.Goodbye(), GOODBYE_TIMEOUT);
        } catch (ConnectionException e) {
            LOG.info(
                    "{} could not tell the cluster that it leaves: {}. The cluster will notice this by itself.",
                    driver,
                    e.getMessage());
        }
    }

    /** Like {@link #tell}, but does not block, and later messages may overtake this one. */
    void tellSoon(ToNode message) {
        Threads.virtual("attach-tell").start(() -> tell(message));
    }

    @Override
    public void close() {
        connection.close();
    }
}
