package io.mobula.core.process;

import io.mobula.core.control.ControlEvent;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Dependency;
import io.mobula.core.message.Message;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds a message back until this process follows its sender and the processes that it depends on, or knows that they are dead (REF-14). Later messages of that sender wait behind it.
 *
 * <p>Thread safety: any thread may pass messages; one thread at a time passes events. <b>Cost:</b> two look-ups for a message of a known sender.
 */
final class MessageGate {
    private final ProcessId self;
    private final Predicate<ProcessId> follow;
    private final BiConsumer<ProcessId, Message> receiver;
    private final DeadProcesses dead = new DeadProcesses();

    /** Replaced as a whole under this gate's lock, and read without it. */
    private volatile Set<ProcessId> followed = Set.of();

    /** Guarded by this. A sender stays listed until its last held message has been passed on. */
    private final Map<ProcessId, ArrayDeque<Message>> held = new LinkedHashMap<>();

    private volatile boolean holdsAny;

    /** @param follow see {@link ProcessEffects#follow} */
    MessageGate(ProcessId self, Predicate<ProcessId> follow, BiConsumer<ProcessId, Message> receiver) {
        this.self = self;
        this.follow = follow;
        this.receiver = receiver;
    }

    void arrived(ProcessId from, Message message) {
        boolean known = !holdsAny && isFollowed(from) && isDecided(message, false);
        if (known || from.equals(self) || admit(from, message)) receiver.accept(from, message);
    }

    private synchronized boolean admit(ProcessId from, Message message) {
        if (!from.isNodeItself() && dead.contains(from)) return false;
        if (!held.containsKey(from) && mayPass(from, message)) return true;
        held.computeIfAbsent(from, _ -> new ArrayDeque<>()).add(message);
        holdsAny = true;
        return false;
    }

    /** Takes an event of the control log. A death releases nothing by itself: other listeners must first end the dead one's job. */
    void heard(ControlEvent event) {
        List<ProcessId> senders = note(event);
        if (event instanceof ControlEvent.Died) return;
        for (ProcessId sender : senders)
            for (Message next = next(sender); next != null; next = next(sender)) receiver.accept(sender, next);
    }

    /** Returns the senders of held messages. */
    private synchronized List<ProcessId> note(ControlEvent event) {
        if (event instanceof ControlEvent.EarlierDeaths earlier) dead.startWith(earlier.processes());
        if (event instanceof ControlEvent.Died died) {
            dead.add(died.process());
            if (followed.contains(died.process())) change(all -> all.remove(died.process()));
        }
        return List.copyOf(held.keySet());
    }

    private synchronized @Nullable Message next(ProcessId sender) {
        ArrayDeque<Message> queue = Objects.requireNonNull(held.get(sender));
        if (!queue.isEmpty() && !dead.contains(sender))
            return mayPass(sender, queue.getFirst()) ? queue.remove() : null;
        held.remove(sender);
        holdsAny = !held.isEmpty();
        return null;
    }

    /** Asks for all that is missing at once, so that the message waits for one answer only. */
    private boolean mayPass(ProcessId from, Message message) {
        boolean sender = isDecided(from, true);
        return isDecided(message, true) && sender;
    }

    /** A job may have ended. The refs inside a value are kept by its owner, so they may have been freed if it is dead (REF-5). */
    private boolean isDecided(Message message, boolean ask) {
        if (message instanceof Message.StartExecutor(ProcessId job)) return isDecided(job, ask);
        if (!(message instanceof Message.Push push)) return true;
        boolean decided = isDecided(push.job(), ask);
        for (int i = 0; i < push.dependencies().size(); i++) {
            Dependency value = push.dependencies().get(i);
            if (!value.outcome().refsInside().isEmpty())
                decided &= isDecided(value.ref().owner(), ask);
        }
        return decided;
    }

    /** Whether the process is followed or known to be dead. Only a caller with the lock may ask. */
    private boolean isDecided(ProcessId process, boolean ask) {
        if (isFollowed(process) || dead.contains(process)) return true;
        if (!ask || !follow.test(process)) return false;
        change(all -> all.add(process));
        return true;
    }

    private boolean isFollowed(ProcessId process) {
        return process.isNodeItself() || followed.contains(process) || process.equals(self);
    }

    private synchronized void change(Consumer<Set<ProcessId>> change) {
        var all = new HashSet<>(followed);
        change.accept(all);
        followed = all;
    }

    synchronized boolean isEmpty() {
        return held.isEmpty();
    }
}
