package io.mobula.python.remote;

import io.mobula.api.spi.SubmitLimit;
import io.mobula.python.worker.PythonWorker;
import io.mobula.python.worker.WorkerLostException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A Python process that runs remote functions one after another, or one actor, or many keys. Thread safety: any thread. */
final class Worker {
    /** The time for {@code finally} blocks after a cancel, and for the end of an idle worker. */
    private static final Duration MAX_ENDING = Duration.ofSeconds(1);

    /** Both ends forget all code when it has this many versions. */
    private static final int MAX_CODES = 64;

    /**
     * A function, the constructor of a class, or a method of an instance.
     *
     * @param form present if the call has Java's values. It tells Python how to send the result
     */
    record Target(Optional<Code> code, Optional<String> method, Optional<Instance.Key> key, Optional<String> form) {
        static Target function(Code code) {
            return new Target(Optional.of(code), Optional.empty(), Optional.empty(), Optional.empty());
        }

        static Target constructor(Code code, Optional<Instance.Key> key) {
            return new Target(Optional.of(code), Optional.of("<init>"), key, Optional.empty());
        }

        static Target method(String name, Optional<Instance.Key> key, Optional<String> form) {
            return new Target(Optional.empty(), Optional.of(name), key, form);
        }
    }

    private final PythonWorker process;
    private final Peer peer;

    /** Completes with the reason when the process no longer serves. */
    private final CompletableFuture<WorkerLostException> end;

    private final Map<Long, OpenCall> calls = new ConcurrentHashMap<>();
    private final Map<Long, Integer> callsByCode = new ConcurrentHashMap<>();
    private final AtomicLong lastCall = new AtomicLong();
    private final CompletableFuture<WorkerLostException> loss = new CompletableFuture<>();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private volatile boolean isClosed;

    private Worker(PythonWorker process, Peer peer, CompletableFuture<WorkerLostException> end) {
        this.process = process;
        this.peer = peer;
        this.end = end;
    }

    static Worker start(Peer.Scope scope) throws IOException, InterruptedException {
        Program program = scope.program();
        PythonWorker process = program.startWorker();
        try {
            String socket = process.socketPath().toString();
            process.keep(
                    "mobula._remote.start:listen",
                    socket,
                    program.python(),
                    program.id(),
                    program.namespace(),
                    List.copyOf(program.variables().keySet()));
            var peer = new Peer(new MessageSocket(SocketChannel.open(UnixDomainSocketAddress.of(socket))), scope);
            var worker = new Worker(
                    process, peer, CompletableFuture.supplyAsync(() -> serve(process), Thread::startVirtualThread));
            Thread.ofPlatform().daemon().name("mobula-python-calls").start(worker::read);
            return worker;
        } catch (IOException | InterruptedException | RuntimeException | Error failure) {
            process.kill();
            throw failure;
        }
    }

    /** This call lasts as long as the connection. Meanwhile it prints what bypasses Python's own streams. */
    private static WorkerLostException serve(PythonWorker process) {
        try {
            process.call(Void.class, ".serve");
            return new WorkerLostException("Python worker " + process.pid() + " has exited");
        } catch (WorkerLostException lost) {
            return lost;
        } catch (InterruptedException | RuntimeException failure) {
            return new WorkerLostException(
                    "Python worker " + process.pid() + " has ended with " + failure.getMessage());
        }
    }

    private void read() {
        try {
            // A task that waited for room could not lend its CPUs to the tasks that would make room.
            SubmitLimit.exempt(() -> peer.read(this::take));
        } finally {
            awaitBriefly(end);
            process.close();
            gone.complete(null);
            WorkerLostException why = end.join();
            if (!isClosed) loss.complete(why);
            if (loss.isDone() || peer.scope.actor().isPresent()) peer.started.killAll();
            calls.values().forEach(call -> call.fail(why));
            peer.held.dropAll();
        }
    }

    private void take(Message message) {
        long number = message.number();
        boolean isLast = message.kind == Kind.RETURNED || message.kind == Kind.RAISED || message.kind == Kind.EXITED;
        OpenCall call = isLast ? calls.remove(number) : calls.get(number);
        if (call != null) call.take(message);
        else if (message.kind == Kind.PRINTED) OpenCall.print(message);
    }

    void workFor(Peer.Scope scope) {
        peer.scope = scope;
    }

    /** The context of a task would keep its arguments alive. */
    void forgetTask() {
        peer.started.forget();
        workFor(new Peer.Scope(peer.scope.session(), peer.scope.program(), Optional.empty(), Optional.empty()));
    }

    OpenCall run(Target target, int results, List<Pickled> inputs) {
        long number = lastCall.incrementAndGet();
        Message message = new Message(Kind.RUN).add(number).add(results);
        target.method.ifPresentOrElse(name -> message.add(true).add(name), () -> message.add(false));
        target.key.ifPresentOrElse(
                key -> message.add(true).add(key.text()).add(key.number()), () -> message.add(false));
        target.form.ifPresentOrElse(form -> message.add(true).add(form), () -> message.add(false));
        target.code.ifPresentOrElse(code -> write(code, message.add(true)), () -> message.add(false));
        message.add(inputs.size());
        inputs.forEach(value -> peer.held.writeValue(value, message));
        var call = new OpenCall(peer, number);
        calls.put(number, call);
        if (gone.isDone()) call.fail(end.join());
        else peer.send(message);
        return call;
    }

    private void write(Code code, Message message) {
        boolean isNew = !callsByCode.containsKey(code.id());
        message.add(code.id()).add(isNew);
        if (isNew) {
            peer.held.writeValue(code.fetch(), message);
            if (callsByCode.size() == MAX_CODES) callsByCode.clear();
            message.add(callsByCode.isEmpty());
        }
        callsByCode.merge(code.id(), 1, Integer::sum);
    }

    int callsOf(Code code) {
        return callsByCode.getOrDefault(code.id(), 0);
    }

    boolean isAlive() {
        return !isClosed && !end.isDone() && process.isAlive();
    }

    void whenLost(Consumer<String> listener) {
        var _ = loss.thenAccept(lost -> listener.accept(lost.why()));
    }

    /** Empty while the process lives, and after it was closed. */
    Optional<WorkerLostException> loss() {
        return loss.isDone() ? Optional.of(loss.join()) : Optional.empty();
    }

    /** Kills the process, which then counts as lost. */
    void crash(String why) {
        loss.complete(new WorkerLostException(why));
        kill();
    }

    /** Raises {@code KeyboardInterrupt} in the function, and then ends the process, whose state is unknown. */
    void interrupt(OpenCall call) {
        process.interrupt();
        awaitBriefly(CompletableFuture.anyOf(call.later(), end));
        kill();
    }

    static void awaitBriefly(CompletableFuture<?> event) {
        var _ = event.handle((_, _) -> true)
                .completeOnTimeout(false, MAX_ENDING.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private void kill() {
        isClosed = true;
        process.kill();
        peer.close();
    }

    /** Lets an idle worker run its exit handlers, and kills a busy one. */
    void close() {
        isClosed = true;
        if (!calls.isEmpty()) process.kill();
        peer.close();
        gone.join();
    }
}
