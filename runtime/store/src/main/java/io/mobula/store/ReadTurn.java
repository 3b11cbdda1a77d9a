package io.mobula.store;

import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.store.ReadTree;
import java.util.Optional;
import java.util.function.Consumer;

/** A peer's turn to read a large object or blob of this process. It is answered once, and keeps the bytes while the peer reads it here (BULK-4). */
final class ReadTurn {
    final Subject subject;
    final ReadTree.Reader reader;
    private final boolean insists;
    private final int request;
    private final Consumer<BulkFrame.Answer> answer;

    // Guarded by this.
    private boolean answered;
    private boolean over;
    private Runnable release = () -> {};

    ReadTurn(BulkFrame.AskTurn ask, ProcessId reader, Consumer<BulkFrame.Answer> answer) {
        this.subject = ask.subject();
        this.request = ask.id();
        this.reader = new ReadTree.Reader(reader, ask.forwards());
        this.insists = ask.insists();
        this.answer = answer;
    }

    /** Starts the turn: the peer reads here, or at {@code copy} if that is present. Returns false if this process does not have the subject any more. */
    synchronized boolean begin(ServedData served, Optional<ProcessId> copy) {
        if (over) return true;
        boolean isHere = switch (subject) {
            case Subject.ObjectBytes(CopyKey key) -> holdObject(served.objects(), key, copy.isEmpty());
            case Subject.BlobBytes(String sha256) -> holdBlob(served, sha256);
        };
        if (!isHere) answer(new BulkFrame.NotFound(request, subject.toString()));
        else if (copy.isPresent()) answer(new BulkFrame.Elsewhere(request, copy.get()));
        else answer(new BulkFrame.Done(request));
        return isHere;
    }

    private boolean holdObject(ObjectStore objects, CopyKey key, boolean readsHere) {
        // An arrival ends after its object is sealed, so it is looked for first.
        boolean isArriving = insists && objects.arrivals().containsKey(key);
        Optional<Pin> here = objects.pin(key);
        if (here.isEmpty()) return isArriving;
        // A primary needs no pin: the store never drops it, and can read it from disk.
        if (readsHere && here.get().isEvictable()) release = here.get()::close;
        else here.get().close();
        return true;
    }

    private boolean holdBlob(ServedData served, String sha256) {
        Optional<PassingBlobs.Use> passing = insists ? served.passing().use(sha256) : Optional.empty();
        passing.ifPresent(use -> release = use::close);
        return passing.isPresent() || served.blob(sha256).isPresent();
    }

    synchronized void end() {
        over = true;
        answer(new BulkFrame.Failed(request, "the turn at " + subject + " has ended"));
        release.run();
    }

    private void answer(BulkFrame.Answer said) {
        if (answered) return;
        answered = true;
        answer.accept(said);
    }
}
