package io.mobula.store;

import io.mobula.code.Blob;
import io.mobula.code.Manifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The large blobs that this process passes on while they arrive (BULK-8). Their final files get a name only after the
 * last byte, so each has a nameless file of its own here. It lasts while the fetch or a peer's turn uses it.
 *
 * <p>Thread safety: any thread.
 */
final class PassingBlobs {
    /** The disk must have room for this many times all passing blobs, so that they displace no final file. */
    private static final int FREE_COPIES = 4;

    private static final class Copy {
        final FileChannel file;
        final long sizeBytes;
        final Arrival arrival;

        /** Guarded by the enclosing object. */
        int uses;

        Copy(FileChannel file, long sizeBytes, Duration maxStall) {
            this.file = file;
            this.sizeBytes = sizeBytes;
            this.arrival = new Arrival(new Blob.InChannel(file, sizeBytes), maxStall);
        }
    }

    /** Keeps a copy until it is closed. */
    final class Use implements AutoCloseable {
        private final String sha256;
        private final Copy copy;

        private Use(String sha256, Copy copy) {
            this.sha256 = sha256;
            this.copy = copy;
            copy.uses++;
        }

        /** Adds the next bytes. If the disk refuses them, the readers return to the source. */
        void append(ByteBuffer bytes) {
            try {
                while (bytes.hasRemaining()) copy.file.write(bytes);
                copy.arrival.advanceTo(copy.file.position());
            } catch (IOException full) {
                giveUp();
            }
        }

        /** Refuses the present and all further reads. */
        void giveUp() {
            synchronized (PassingBlobs.this) {
                copies.remove(sha256, copy);
            }
            copy.arrival.end();
            try {
                copy.file.close();
            } catch (IOException _) {
                // Nobody reads the file any more.
            }
        }

        @Override
        public void close() {
            synchronized (PassingBlobs.this) {
                if (--copy.uses > 0) return;
                copies.remove(sha256, copy);
            }
            giveUp();
        }
    }

    private final Map<String, Copy> copies = new HashMap<>();

    /** Empty if the blob is passing already, or if the folder has no room for it. */
    Optional<Use> begin(Manifest.Entry blob, Path folder, Duration maxStall) {
        try {
            long roomBytes = Files.getFileStore(folder).getUsableSpace() / FREE_COPIES;
            if (!admits(blob, roomBytes)) return Optional.empty();
            FileChannel file = FileChannel.open(
                    folder.resolve("passing-" + UUID.randomUUID()),
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            synchronized (this) {
                if (admits(blob, roomBytes)) {
                    copies.put(blob.sha256(), new Copy(file, blob.sizeBytes(), maxStall));
                    return use(blob.sha256());
                }
            }
            file.close(); // another fetch has begun meanwhile
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private synchronized boolean admits(Manifest.Entry blob, long roomBytes) {
        long passingBytes =
                copies.values().stream().mapToLong(other -> other.sizeBytes).sum();
        return !copies.containsKey(blob.sha256()) && passingBytes + blob.sizeBytes() <= roomBytes;
    }

    synchronized Optional<Use> use(String sha256) {
        return Optional.ofNullable(copies.get(sha256)).map(copy -> new Use(sha256, copy));
    }

    synchronized Optional<Arrival> arrival(String sha256) {
        return Optional.ofNullable(copies.get(sha256)).map(copy -> copy.arrival);
    }
}
