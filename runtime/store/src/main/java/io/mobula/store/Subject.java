package io.mobula.store;

import io.mobula.core.id.CopyKey;

/** The object or blob that a process reads from another. */
sealed interface Subject {
    BulkFrame.Request request(int id, long offset, int length);

    /** The protocol version from which peers give turns for such a subject. */
    int turnsSinceProtocol();

    record ObjectBytes(CopyKey key) implements Subject {
        @Override
        public BulkFrame.Request request(int id, long offset, int length) {
            return new BulkFrame.ReadObject(id, key, offset, length);
        }

        @Override
        public int turnsSinceProtocol() {
            return 0;
        }

        @Override
        public String toString() {
            return "object " + key;
        }
    }

    record BlobBytes(String sha256) implements Subject {
        static final int TURNS_SINCE_PROTOCOL = 7;

        @Override
        public BulkFrame.Request request(int id, long offset, int length) {
            return new BulkFrame.ReadBlob(id, sha256, offset, length);
        }

        @Override
        public int turnsSinceProtocol() {
            return TURNS_SINCE_PROTOCOL;
        }

        @Override
        public String toString() {
            return "blob " + sha256;
        }
    }
}
