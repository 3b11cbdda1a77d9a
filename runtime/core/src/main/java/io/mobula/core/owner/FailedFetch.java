package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import java.util.Optional;

/** A host has returned a task because it could not fetch an argument from the process {@code at}. */
public record FailedFetch(ProcessId host, RefKey argument, ProcessId at) {
    /** Whether a push to this host would try the same fetch again. Then the bytes were there, and the network is the likely cause. */
    public boolean repeats(OwnedTask task, ProcessId next) {
        return next.equals(host) && task.locationOf(argument).equals(Optional.of(at));
    }
}
