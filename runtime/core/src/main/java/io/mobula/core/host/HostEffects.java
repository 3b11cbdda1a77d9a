package io.mobula.core.host;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message;
import io.mobula.core.message.MessageSender;
import io.mobula.core.message.Outcome;
import java.util.List;

/** Orders from {@link HostTasks} to the process around it. */
public interface HostEffects extends MessageSender {
    /** Takes the orders that concern no other part of the core. */
    HostShell shell();

    /** Registers the refs that the ended body keeps, then reports {@link HostEvent.AnswerCleared}. */
    void clearAnswer(HostedTask task, Outcome outcome);

    /** Tells the owner that the push was refused, and releases the refs that came with it. */
    void refuse(ProcessId owner, Message.Push push, Message.Refused.Reason reason);

    /** Like {@link #refuse}, because these arguments could not be fetched. */
    void missed(ProcessId owner, Message.Push push, List<RefKey> arguments);

    /** Releases the refs that came with the push. The owner has died, and the body has ended or never ran. */
    void closeOrphan(HostedTask task);

    /** Called when the owner has acknowledged the answer. */
    void acknowledged(HostedTask task);

    /** Returns credits to this process's own placer, for answered pushes that it sent to itself. Other owners get their credits back with the answers. */
    void creditsFree(int shape, int count);

    /** Sends an element of a stream. The refs in it stay pinned until the owner has registered them, and the holds of {@link HostEvent.Emitted} end. */
    void emit(HostedTask task, Message.Emit emit);

    /** Deletes the bytes of an element that nobody wants. The holds of {@link HostEvent.Emitted} end. */
    void dropElement(Outcome element);

    /** Deletes the stored bytes of a result that the owner did not accept. */
    void dropStored(HostedTask task, Message.Result result);
}
