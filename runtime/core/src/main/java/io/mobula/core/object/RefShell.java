package io.mobula.core.object;

import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Outcome;
import java.util.List;
import java.util.Optional;

/** Orders from {@link References} that go straight out of the core: to the store, the cells of refs and the control log. */
public interface RefShell {
    /** Deletes the value of an own ref that nothing needs any more. Other processes with copies have been sent Free. */
    void freed(RefKey ref);

    /** Reports the new outcome of an own value that was lost or moved: its new and only location (REF-12), or the final failure. */
    void renewed(RefKey ref, Outcome outcome);

    /** Reports that an own ref that was freed is in the table again. */
    void revived(RefKey ref, Optional<Outcome> known);

    /** Reports that this process no longer uses a ref of another owner. Cached bytes may be deleted. */
    void forgotten(RefKey ref);

    /** Answers {@link RefEvent.PersistWanted}. */
    void persisted(long token, int copies);

    /** Fetches these bytes to this process and keeps them. The answer goes to {@code asker}, as for {@link #askStore}. */
    void askFetch(ProcessId asker, Outcome.Stored value);

    /** Asks this process's store for these bytes and makes it keep them if it has them. The answer goes to {@code asker}. */
    void askStore(ProcessId asker, CopyKey copy);

    /** Allows the store to evict these bytes, because other processes keep them. */
    void spare(List<CopyKey> copies);

    /** Deletes these bytes, because nothing needs them. */
    void drop(List<CopyKey> copies);

    /** Confirms to the control log that this process has handled this death and all earlier ones (REF-7). */
    void confirm(long index);
}
