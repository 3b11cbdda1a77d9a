package io.mobula.journal;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * The request {@link Protocol#WATCH}: a name and a number. The number's sign tells the two kinds apart, so a leader that
 * knows only streams answers the watch of a folder at once.
 */
sealed interface Watch {
    String name();

    long number();

    CompletableFuture<Void> beginIn(SegmentStore store);

    static Watch read(ByteBuffer in) {
        String name = Encoder.getText(in);
        long number = in.getLong();
        return number < 0 ? new OfFolder(name, ~number) : new OfStream(name, number);
    }

    record OfStream(String name, long version) implements Watch {
        @Override
        public long number() {
            return version;
        }

        @Override
        public CompletableFuture<Void> beginIn(SegmentStore store) {
            return store.changed(name, version);
        }
    }

    record OfFolder(String name, long transaction) implements Watch {
        @Override
        public long number() {
            return ~transaction;
        }

        @Override
        public CompletableFuture<Void> beginIn(SegmentStore store) {
            return store.changedIn(name, transaction);
        }
    }
}
