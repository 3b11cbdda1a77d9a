package io.mobula.python.remote;

import io.mobula.api.Emitter;
import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.api.TimerListener;
import io.mobula.api.spi.AddedField;
import io.mobula.api.spi.ChildObject;
import io.mobula.api.spi.NamedBody;
import io.mobula.python.PythonActor;
import io.mobula.python.protocol.Message;
import io.mobula.python.worker.PythonWorker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The object of an awake key whose class is written in Python. If its worker has died, a call ends with a {@code
 * LostProcess}. The shard then repeats that call with a new object.
 */
final class KeyActor extends PythonActor
        implements MethodCall.Receiver, Restorable<byte[]>, TimerListener, ChildObject {
    /** The time for a cancelled method to end, before its worker is replaced. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private static final AtomicLong LAST_NUMBER = new AtomicLong();

    private final KeyWorker shared;
    private final Instance instance;
    private boolean isInCall = true;

    private KeyActor(KeyWorker shared, Instance instance) {
        super(instance);
        this.shared = shared;
        this.instance = instance;
    }

    /**
     * Definitions store it.
     *
     * @param session becomes that of a shard, which no single call can cancel
     * @param definition keeps the workers of two names or versions apart
     * @param type the Python class with its module
     * @param maxBytes the memory above which a worker is replaced
     */
    record Factory(
            Mobula session,
            String definition,
            Program program,
            Code code,
            String type,
            Inputs inputs,
            @AddedField Optional<Long> maxBytes)
            implements Fn<String, KeyActor>, NamedBody {

        @Override
        public KeyActor apply(String key) throws InterruptedException {
            List<Pickled> values = inputs.call();
            KeyWorker shared = KeyWorker.join(definition, key);
            Runnable undo = () -> shared.leave(key, true);
            try {
                PythonWorker worker = shared.worker(session, program, maxBytes);
                var actor = new KeyActor(
                        shared, new Instance(worker, Optional.of(new Message.Key(key, LAST_NUMBER.incrementAndGet()))));
                undo = actor::close;
                actor.instance.construct(code, values);
                return actor;
            } catch (InterruptedException | RuntimeException | Error failure) {
                undo.run();
                throw failure;
            }
        }

        @Override
        public String taskName() {
            return type;
        }

        @Override
        public boolean savesPickles() {
            return true;
        }
    }

    @Override
    public List<Pickled> run(MethodCall method, Optional<Emitter<? super Pickled>> stream) throws InterruptedException {
        return instance.call(method, stream);
    }

    @Override
    public void onTimer(String name) throws InterruptedException {
        call(Void.class, "on_timer", name);
    }

    @Override
    public byte[] snapshot() {
        return instance.snapshot();
    }

    @Override
    public void restore(byte[] state) {
        instance.restore(state);
    }

    @Override
    public boolean beginCall() {
        isInCall = shared.beginCall();
        return isInCall;
    }

    @Override
    public boolean endCall() {
        isInCall = false;
        return shared.endCall(key());
    }

    private String key() {
        return instance.key().orElseThrow().text();
    }

    /** Python cannot stop a thread, so a method that still runs ends with its process (KEY-12). */
    @Override
    public void close() {
        if (!instance.sleep(GRACE) && isInCall) {
            shared.retire();
            // Native code that keeps Python's lock also stops the other keys, so their calls cannot end first.
            var unused = new Instance(instance.worker(), Optional.of(new Message.Key("", 0)));
            if (!unused.sleep(GRACE)) instance.worker().kill();
        }
        shared.leave(key(), isInCall);
    }
}
