package io.mobula.store;

import io.mobula.call.Conduit;
import io.mobula.call.SilenceDetector;
import io.mobula.call.SilenceRule;
import io.mobula.system.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * One connection that transfers objects and blobs. Its reader thread receives answers and requests; its writer thread sends requests and answers (BULK-1).
 *
 * <p>A connection that has ended is not reopened: {@link BulkPeer} sends unanswered requests again over the next one.
 */
final class BulkConnection {
    /** Most unanswered requests of the peer. A correct peer never sends as many; beyond that, the connection is closed. */
    static final int MAX_UNANSWERED = 256;

    interface Listener {
        /** Called on the reader thread when the connection has ended, before its unanswered requests are reported as lost. */
        void ended(BulkConnection connection, String reason);
    }

    private final FrameChannel channel;
    private final BulkServer server;
    private final ServedData served;
    private final BulkPeer peer;
    private final PeerTurns turns;
    private final Listener listener;

    private final SilenceRule rule;
    private final boolean overNetwork;
    private final boolean isToOtherHost;

    private final Outbox outbox = new Outbox();
    private final AtomicInteger unanswered = new AtomicInteger();

    // Guarded by this.
    private final Map<Integer, SentRequest> asked = new HashMap<>();
    private int lastId;
    private Optional<String> ended = Optional.empty();

    BulkConnection(Conduit socket, ServedData served, BulkPeer peer, SilenceRule rule, Listener listener) {
        this.overNetwork = isOverNetwork(socket);
        this.isToOtherHost = isToOtherHost(socket);
        this.rule = rule;
        this.channel = new FrameChannel(socket);
        this.served = served;
        this.server = new BulkServer(served);
        this.peer = peer;
        this.turns = new PeerTurns(served.readTurns(), peer.peer());
        this.listener = listener;
    }

    /** Only connections over a network are checked for silence: a Unix socket reports at once that the peer has ended. */
    private static boolean isOverNetwork(Conduit socket) {
        try {
            return socket.isOverNetwork();
        } catch (IOException closed) {
            return false; // the reader will notice it
        }
    }

    private static boolean isToOtherHost(Conduit conduit) {
        try {
            return conduit.socket().getLocalAddress() instanceof InetSocketAddress here
                    && conduit.socket().getRemoteAddress() instanceof InetSocketAddress there
                    && !there.getAddress().isLoopbackAddress()
                    && !there.getAddress().equals(here.getAddress());
        } catch (IOException closed) {
            return false; // the reader will notice it
        }
    }

    void start() {
        Threads.startForSocket("bulk-writer-" + peer.peer(), this::write);
        Threads.startForSocket("bulk-reader-" + peer.peer(), this::read);
        if (overNetwork) Threads.virtual("bulk-silence-" + peer.peer()).start(this::watch);
    }

    /** Closes the connection when the peer has been silent for too long. Checks only while one side waits for an answer, so an idle connection sends no messages. */
    private void watch() {
        var judge = new SilenceDetector(rule, System.nanoTime());
        while (!isEnded()) {
            LockSupport.parkNanos(this, rule.checkInterval().toNanos());
            long now = System.nanoTime();
            boolean inUse = isInUse();
            if (!inUse) judge.resetSilence(now);
            switch (judge.check(channel.reads(), channel.writes(), now)) {
                case FINE -> {}
                case SEND_PING -> {
                    // on another thread, because a full socket would block it, and this one must go on checking
                    if (inUse) Threads.virtual("bulk-alive").start(this::sayAlive);
                }
                case LOST -> end("the peer was silent for " + rule.lostAfter().toMillis() + " ms");
            }
        }
    }

    private void sayAlive() {
        try {
            channel.sayAlive();
        } catch (IOException e) {
            end(String.valueOf(e.getMessage()));
        }
    }

    private synchronized boolean isEnded() {
        return ended.isPresent();
    }

    private synchronized boolean isInUse() {
        return !asked.isEmpty() || unanswered.get() > 0;
    }

    /** Sends a request. Returns false if the connection has ended; then none of the request's callbacks is called. */
    boolean ask(SentRequest ask) {
        BulkFrame.Request request;
        synchronized (this) {
            if (ended.isPresent()) return false;
            request = ask.request(++lastId);
            asked.put(lastId, ask);
        }
        if (request instanceof BulkFrame.Borrow && isToOtherHost) refuseHere(request, "the peer is on another host");
        else outbox.addSmall(() -> channel.write(request));
        return true;
    }

    /** Answers in the place of a peer that would refuse the request, or close the connection for it. */
    private void refuseHere(BulkFrame.Request request, String why) {
        outbox.addSmall(() -> settle(new BulkFrame.Failed(request.id(), why)));
    }

    /** Closes the connection. The reader then reports all unanswered requests as lost. */
    void end(String reason) {
        synchronized (this) {
            if (ended.isPresent()) return;
            ended = Optional.of(reason);
        }
        outbox.close();
        try {
            channel.close();
        } catch (IOException e) {
            // The connection is not used any more in any case.
        }
    }

    private void read() {
        try {
            for (Optional<BulkFrame> frame = channel.read(); frame.isPresent(); frame = channel.read()) {
                switch (frame.get()) {
                    case BulkFrame.Request request -> serve(request);
                    case BulkFrame.Answer answer -> settle(answer);
                    case BulkFrame.Alive _ -> {}
                }
            }
            end("the peer closed the connection");
        } catch (IOException e) {
            end(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error unexpected) {
            end("its reader failed: " + unexpected);
            throw unexpected;
        } finally {
            turns.endAll();
            loseAll();
            served.lender().disconnected(peer);
        }
    }

    private void settle(BulkFrame.Answer answer) throws IOException {
        SentRequest ask = answered(answer.id());
        boolean settled = false;
        try {
            switch (answer) {
                case BulkFrame.Data data -> {
                    var target = ask.target();
                    if (data.length() != target.remaining()) {
                        throw new BulkProtocolException(
                                "%d bytes were requested and %d arrived".formatted(target.remaining(), data.length()));
                    }
                    channel.readPayload(target);
                    served.objects().countIn(data.length());
                    settled = true;
                    ask.answered(data);
                }
                case BulkFrame.Done _,
                        BulkFrame.Elsewhere _,
                        BulkFrame.Saved _,
                        BulkFrame.FilesAnswer _,
                        BulkFrame.MapFirst _,
                        BulkFrame.Lent _ -> {
                    if (ask.target().hasRemaining())
                        throw new BulkProtocolException("bytes were requested and none arrived");
                    settled = true;
                    ask.answered(answer);
                }
                case BulkFrame.NotFound missing -> {
                    settled = true;
                    ask.refused(new TransferException(
                            TransferException.Reason.NOT_FOUND, "The peer does not have " + missing.what()));
                }
                case BulkFrame.Failed failed -> {
                    settled = true;
                    ask.refused(new TransferException(TransferException.Reason.REFUSED, failed.why()));
                }
            }
        } finally {
            if (!settled) ask.lost();
        }
    }

    private synchronized SentRequest answered(int id) throws BulkProtocolException {
        SentRequest ask = asked.remove(id);
        if (ask == null)
            throw new BulkProtocolException("it answers request " + Integer.toUnsignedString(id)
                    + ", which was not sent or is already answered");
        return ask;
    }

    private void serve(BulkFrame.Request request) throws BulkProtocolException {
        if (unanswered.incrementAndGet() > MAX_UNANSWERED) {
            throw new BulkProtocolException("more than " + MAX_UNANSWERED + " requests wait for an answer");
        }
        switch (request) {
            case BulkFrame.ReadObject read ->
                answerChunk(
                        new Subject.ObjectBytes(read.key()),
                        read.offset() + read.length(),
                        () -> server.answer(read, channel));
            case BulkFrame.ReadBlob read ->
                answerChunk(
                        new Subject.BlobBytes(read.sha256()),
                        read.offset() + read.length(),
                        () -> server.answer(read, channel));
            case BulkFrame.OfferBlob offer -> later("bulk-offer", () -> server.take(offer, peer));
            case BulkFrame.AskValue ask -> later("bulk-value", () -> server.fulfil(ask, peer));
            case BulkFrame.SaveObject save -> later("bulk-value", () -> server.save(save));
            case BulkFrame.AskFiles ask ->
                Threads.daemon("bulk-files").start(() -> answer(server.answer(ask, peer.peer())));
            case BulkFrame.Borrow borrow -> answer(served.lender().lend(peer.peer(), borrow));
            case BulkFrame.GiveBack back -> {
                served.lender().end(peer.peer(), back.loans());
                answer(new BulkFrame.Done(back.id()));
            }
            case BulkFrame.AskTurn ask -> turns.ask(ask, this::answer);
            case BulkFrame.EndTurn end -> {
                turns.end(end.subject(), end.whole());
                answer(new BulkFrame.Done(end.id()));
            }
        }
    }

    /** Queues the answer at once, unless this process is still waiting for the bytes before this offset. */
    private void answerChunk(Subject subject, long endBytes, Outbox.Job answer) {
        Runnable queue = () -> outbox.addChunk(() -> {
            answer.write();
            unanswered.decrementAndGet();
        });
        served.arrival(subject).ifPresentOrElse(arrival -> arrival.await(endBytes, queue), queue);
    }

    /** Answers on a separate thread, because the work may take long. */
    private void later(String thread, Supplier<BulkFrame.Answer> work) {
        Threads.virtual(thread).start(() -> answer(work.get()));
    }

    private void answer(BulkFrame.Answer answer) {
        outbox.addSmall(() -> {
            channel.write(answer);
            unanswered.decrementAndGet();
        });
    }

    private void write() {
        try {
            for (var job = outbox.take(); job.isPresent(); job = outbox.take())
                job.get().write();
        } catch (InterruptedException | IOException e) {
            end(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error unexpected) {
            end("its writer failed: " + unexpected);
            throw unexpected;
        }
    }

    private void loseAll() {
        List<SentRequest> lost;
        String reason;
        synchronized (this) {
            lost = List.copyOf(asked.values());
            asked.clear();
            reason = ended.orElse("unknown");
        }
        listener.ended(this, reason);
        for (SentRequest ask : lost) ask.lost();
    }
}
