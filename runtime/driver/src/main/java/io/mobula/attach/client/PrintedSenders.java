package io.mobula.attach.client;

import io.mobula.attach.client.PeerRequests.Reply;
import io.mobula.attach.message.DriverNeed;
import io.mobula.attach.message.Listening;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.core.id.ProcessId;
import io.mobula.output.PendingLines;
import io.mobula.output.Printed;
import io.mobula.output.TaskOutputs;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends the lines that jobs print in this process to the homes of their drivers. Each job that has printed has a
 * virtual thread and at most one batch on its way. A slow driver gets fewer lines, because the job's queue is bounded.
 *
 * <p>Thread safety: any thread.
 */
public final class PrintedSenders implements TaskOutputs.Sender {
    /** The limits of one message. */
    private static final PendingLines.Bound BATCH = new PendingLines.Bound(2_000, 256 << 10);

    /** The pause between two messages, which makes lines travel together. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** The largest number of batches that a full queue can hold, whatever the length of its lines. */
    private static final int MOST_AT_ONCE = 16;

    /** The time that a job's first line waits until the home knows that this process prints (PRN-4). */
    private static final Duration ANNOUNCE_LIMIT = Duration.ofSeconds(2);

    private final DriverCalls calls;
    private final TaskOutputs outputs;
    private final Map<ProcessId, OfJob> jobs = new ConcurrentHashMap<>();

    public PrintedSenders(DriverCalls calls, TaskOutputs outputs) {
        this.calls = calls;
        this.outputs = outputs;
    }

    @Override
    public CompletableFuture<Void> begin(String job, PendingLines lines) {
        Optional<ProcessId> driver = ProcessId.parseDriver(job);
        if (driver.isEmpty()) {
            lines.mute();
            return CompletableFuture.completedFuture(null);
        }
        var sender = new OfJob(driver.get(), lines);
        jobs.put(driver.get(), sender);
        Threads.virtual("output-of-" + job).start(sender::run);
        return sender.announced.completeOnTimeout(null, ANNOUNCE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Sends all lines of this job that are queued at present, and returns when its home has passed them on. */
    public void sendAll(ProcessId driver) {
        OfJob sender = jobs.get(driver);
        int batches = 0;
        while (sender != null && batches++ < MOST_AT_ONCE && sender.sendBatch()) {}
    }

    /** Calls {@link #sendAll} in another process. Returns, too, if that process does not answer. */
    public void collect(ProcessId printer, ProcessId driver) {
        var _ = calls.peers().ask(printer, new ToNode.SendPrinted(driver));
    }

    private final class OfJob {
        private final ProcessId driver;
        private final PendingLines lines;
        private final CompletableFuture<Void> announced = new CompletableFuture<>();

        /** Held from taking a batch until its answer, so that no batch overtakes another. Guards {@link #home}. */
        private final ReentrantLock sending = new ReentrantLock();

        private Optional<ProcessId> home = Optional.empty();

        OfJob(ProcessId driver, PendingLines lines) {
            this.driver = driver;
            this.lines = lines;
        }

        void run() {
            try {
                while (lines.await(Long.MAX_VALUE)) {
                    sendBatch();
                    DriverCalls.pause(PAUSE);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                announced.complete(null);
                jobs.remove(driver, this);
            }
        }

        /** Sends one batch. Returns false if there was none. */
        boolean sendBatch() {
            sending.lock();
            try {
                if (!hasHome()) return false;
                List<Printed> batch = lines.take(BATCH);
                if (batch.isEmpty()) return false;
                while (!trySend(batch) && hasHome()) DriverCalls.pause(PAUSE);
                return true;
            } finally {
                sending.unlock();
            }
        }

        /** Returns false if the batch has certainly not reached the driver, so that it may be sent again (PRN-3). */
        private boolean trySend(List<Printed> batch) {
            Reply reply = calls.peers().ask(home.orElseThrow(), new ToNode.Lines(driver, batch));
            if (reply instanceof Reply.Answered(ToDriver.Done _)) return true;
            home = Optional.empty();
            return !(reply instanceof Reply.NotSent || reply instanceof Reply.Answered(ToDriver.NotHome _));
        }

        /** Finds the home if it is not known. Mutes the job if its driver is gone or wants no lines. */
        private boolean hasHome() {
            if (home.isPresent()) return true;
            Optional<DriverCalls.Home> found =
                    calls.reach(new ToNode.CallDriver(driver, DriverNeed.LINES), () -> !lines.isMuted());
            found.flatMap(at -> at.how().submittedAs()).ifPresent(name -> outputs.named(driver.toString(), name));
            home = found.filter(at -> at.how().wish() == Listening.Mode.LINES).map(DriverCalls.Home::node);
            if (home.isEmpty()) lines.mute();
            announced.complete(null);
            return home.isPresent();
        }
    }
}
