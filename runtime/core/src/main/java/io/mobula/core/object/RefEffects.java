package io.mobula.core.object;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message;
import io.mobula.core.message.MessageSender;
import io.mobula.core.message.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Orders from {@link References} to its process, to be executed in this order and before the next event.
 *
 * <p>These are methods instead of records, because most of them pass on an existing object and should not allocate. An implementation must not call {@link References} from them.
 */
public interface RefEffects extends MessageSender {
    /** Takes the orders that concern no other part of the core. */
    RefShell shell();

    /**
     * Allows the task's result to be sent, because this process's holds on the refs in the push are registered (REF-2).
     * The result carries the given Borrow messages.
     */
    void mayAnswer(MessageKey push, List<Message.CarriedBorrow> carried);

    /** Allows the acknowledgement of this Result or element: all own holds on refs in it are registered (REF-5). */
    void mayAck(MessageKey push);

    /** Forbids sending the push, because the receiver is known to be dead. No ref was pinned (REF-6). */
    void refused(MessageKey push);

    void resolved(long token, Outcome outcome);

    /** Reports that the ref will never have a value here, because its owner is dead (REF-11 case 2). May be repeated if the ref arrives again. */
    void ownerDied(RefKey ref);

    /** Reports that the owner had freed the ref before this process registered it: user code kept the ref beyond the task that brought it, without the runtime noticing. */
    void wasFreed(RefKey ref);

    /**
     * Reports that no process has the bytes of this own value. The ref waits for a new value (REF-12).
     *
     * @param at the process that had them last; empty for a ref that was freed and needed again
     */
    void lost(RefKey ref, Optional<ProcessId> at);

    /** Reports that a ref in this own value is needed, but its owner has died. The value waits to be computed again, or for {@link RefEvent.NotRenewed}. */
    void innerRefDied(RefKey value, RefKey lost);

    /** Reports that another ref to the same object replaces one whose owner has died. An empty {@code replacement} means that this process no longer uses the old ref. */
    void refReplaced(RefKey ref, Optional<RefKey> replacement);

    /** Reports that an own value that depended on other processes is no longer needed here, nor is any ref that it contained. Its task may still be running. May be repeated. */
    void storedFreed(RefKey ref);
}
