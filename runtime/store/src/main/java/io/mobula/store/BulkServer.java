package io.mobula.store;

import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.code.Blob;
import io.mobula.code.BlobFetcher;
import io.mobula.code.CodeStore;
import io.mobula.code.Manifest;
import io.mobula.core.id.ProcessId;
import io.mobula.durable.ValueRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Answers the requests of one connection. Reads are answered on the connection's writer thread, all other requests on separate threads. */
final class BulkServer {
    private final ServedData served;

    /** Buffer for chunks that are read from files. Grows to the largest requested chunk. */
    private ByteBuffer scratch = ByteBuffer.allocateDirect(0);

    BulkServer(ServedData served) {
        this.served = served;
    }

    /** Answers with bytes that are still arriving here. Returns false if there are none. */
    private boolean forward(Subject subject, int id, long offset, int length, FrameChannel channel) throws IOException {
        Optional<Arrival> arrival = served.arrival(subject);
        if (arrival.isEmpty() || !arrival.get().read(offset, scratch(length))) return false;
        channel.write(new BulkFrame.Data(id, length), scratch.flip());
        return true;
    }

    void answer(BulkFrame.ReadObject read, FrameChannel channel) throws IOException {
        if (forward(new Subject.ObjectBytes(read.key()), read.id(), read.offset(), read.length(), channel)) {
            served.objects().countOut(read.length());
            return;
        }
        Optional<Pin> found = served.objects().pin(read.key());
        if (found.isEmpty()) {
            String loss =
                    served.objects().lossOf(read.key()).map(why -> ": " + why).orElse("");
            channel.write(new BulkFrame.NotFound(read.id(), "object " + read.key() + loss));
            return;
        }
        try (Pin pin = found.get()) {
            if (read.offset() > pin.sizeBytes() - read.length()) {
                channel.write(
                        new BulkFrame.Failed(read.id(), "object " + read.key() + " has " + pin.sizeBytes() + " bytes"));
                return;
            }
            channel.write(new BulkFrame.Data(read.id(), read.length()), part(pin, read));
            served.objects().countOut(read.length());
        } catch (ObjectLostException lost) {
            channel.write(new BulkFrame.NotFound(read.id(), "object " + read.key() + ": " + lost.detail()));
        }
    }

    private ByteBuffer part(Pin pin, BulkFrame.ReadObject read) {
        return pin.inMemory(read.offset(), read.length()).orElseGet(() -> {
            ByteBuffer buffer = scratch(read.length());
            pin.fromDisk(read.offset(), buffer);
            return buffer.flip();
        });
    }

    private ByteBuffer scratch(int length) {
        if (scratch.capacity() < length) scratch = ByteBuffer.allocateDirect(length);
        return scratch.clear().limit(length);
    }

    void answer(BulkFrame.ReadBlob read, FrameChannel channel) throws IOException {
        if (forward(new Subject.BlobBytes(read.sha256()), read.id(), read.offset(), read.length(), channel)) return;
        Optional<Blob> blob = served.blob(read.sha256());
        if (blob.isEmpty()) {
            channel.write(new BulkFrame.NotFound(read.id(), "blob " + read.sha256()));
            return;
        }
        ByteBuffer payload = scratch(read.length());
        try {
            blob.get().read(read.offset(), payload);
        } catch (IOException e) {
            channel.write(
                    new BulkFrame.Failed(read.id(), "blob " + read.sha256() + " cannot be read: " + e.getMessage()));
            return;
        }
        channel.write(new BulkFrame.Data(read.id(), read.length()), payload.flip());
    }

    /** Blocks while files are read, hashed or fetched. */
    BulkFrame.Answer answer(BulkFrame.AskFiles ask, ProcessId peer) {
        return served.questions()
                .<BulkFrame.Answer>map(files -> new BulkFrame.FilesAnswer(ask.id(), files.answer(peer, ask.message())))
                .orElseGet(() -> new BulkFrame.Failed(ask.id(), "this process offers no files"));
    }

    /** Stores an offered blob. Blocks while it is read from the peer. */
    BulkFrame.Answer take(BulkFrame.OfferBlob offer, BlobFetcher peer) {
        if (served.code().isEmpty()) return new BulkFrame.Failed(offer.id(), "this process does not store code");
        CodeStore store = served.code().get();
        try {
            var entry = new Manifest.Entry(offer.sha256(), offer.sha256(), offer.sizeBytes());
            store.put(offer.sha256(), offer.sizeBytes(), out -> peer.fetch(entry, out));
            return new BulkFrame.Done(offer.id());
        } catch (IOException e) {
            return new BulkFrame.Failed(offer.id(), String.valueOf(e.getMessage()));
        }
    }

    /** Fulfils a request about a durable value. Blocks while the value is copied. */
    BulkFrame.Answer fulfil(BulkFrame.AskValue ask, BlobFetcher peer) {
        if (served.values().isEmpty())
            return new BulkFrame.Failed(ask.id(), "this process does not keep durable values");
        if (served.isReadOnly() && ask.request() != ValueRequest.LOAD)
            return new BulkFrame.Failed(ask.id(), "a viewer may not save values");
        try {
            served.values().get().fulfil(ask.request(), ask.value(), peer);
            return new BulkFrame.Done(ask.id());
        } catch (IOException | RuntimeException e) {
            return new BulkFrame.Failed(ask.id(), String.valueOf(e.getMessage()));
        }
    }

    /** Saves an object of this process as a durable value. Blocks until it is on disk. */
    BulkFrame.Answer save(BulkFrame.SaveObject save) {
        if (served.values().isEmpty())
            return new BulkFrame.Failed(save.id(), "this process cannot save durable values");
        Optional<Pin> found = served.objects().pin(save.key());
        if (found.isEmpty()) return new BulkFrame.NotFound(save.id(), "object " + save.key());
        try (Pin pin = found.get()) {
            return new BulkFrame.Saved(save.id(), served.values().get().save(new Blob.InSegment(pin.bytes())));
        } catch (ObjectLostException lost) {
            return new BulkFrame.NotFound(save.id(), "object " + save.key() + ": " + lost.detail());
        } catch (MobulaException refused) {
            return new BulkFrame.Failed(save.id(), refused.detail());
        }
    }
}
