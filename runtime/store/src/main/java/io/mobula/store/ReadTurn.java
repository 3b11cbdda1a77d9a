package io.mobula.store;

import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.store.ReadTree;
import java.util.Optional;
import java.util.function.Consumer;

/** A peer's turn to read a large object of this process. It is answered once, and pins the object while the peer reads it here (BULK-4). */
final class ReadTurn {
    final CopyKey key;
    final ReadTree.Reader reader;
    private final boolean insists;
    private final int request;
    private final Consumer<BulkFrame.Answer> answer;

    // Guarded by this.
    private boolean answered;
    private boolean over;
    private Optional<Pin> hold = Optional.empty();

    ReadTurn(BulkFrame.AskTurn ask, ProcessId reader, Consumer<BulkFrame.Answer> answer) {
        this.key = ask.key();
        this.request = ask.id();
        this.reader = new ReadTree.Reader(reader, ask.forwards());
        this.insists = ask.insists();
        this.answer = answer;
    }

    /** Starts the turn: the peer reads here, or at {@code copy} if that is present. Returns false if this process does not have the object any more. */
    synchronized boolean begin(ObjectStore objects, Optional<ProcessId> copy) {
        if (over) return true;
        // An arrival ends after its object is sealed, so it is looked for first.
        boolean isArriving = insists && objects.arrivals().containsKey(key);
        Optional<Pin> here = objects.pin(key);
        if (here.isEmpty()) {
            answer(isArriving ? new BulkFrame.Done(request) : new BulkFrame.NotFound(request, "object " + key));
            return isArriving;
        }
        // A primary needs no pin: the store never drops it, and can read it from disk.
        if (copy.isEmpty() && here.get().isEvictable()) hold = here;
        else here.get().close();
        answer(copy.<BulkFrame.Answer>map(at -> new BulkFrame.Elsewhere(request, at))
                .orElseGet(() -> new BulkFrame.Done(request)));
        return true;
    }

    synchronized void end() {
        over = true;
        answer(new BulkFrame.Failed(request, "the turn at object " + key + " has ended"));
        hold.ifPresent(Pin::close);
    }

    private void answer(BulkFrame.Answer said) {
        if (answered) return;
        answered = true;
        answer.accept(said);
    }
}
