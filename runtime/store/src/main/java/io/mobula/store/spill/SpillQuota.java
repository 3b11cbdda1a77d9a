package io.mobula.store.spill;

import java.util.Optional;

/** A limit that the files of this process share with others. */
public interface SpillQuota {
    SpillQuota NONE = new SpillQuota() {
        @Override
        public Optional<String> reserve(long bytes) {
            return Optional.empty();
        }

        @Override
        public void release(long bytes) {}
    };

    /** Reserves room for a new file, or returns the reason why there is none. May block for some seconds. */
    Optional<String> reserve(long bytes);

    /** Gives back the room of a file that was deleted, or could not be written. */
    void release(long bytes);
}
