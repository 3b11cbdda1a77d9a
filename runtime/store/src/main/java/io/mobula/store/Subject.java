package io.mobula.store;

import io.mobula.core.id.CopyKey;

/** The object or blob that a process reads from another. */
sealed interface Subject {
    BulkFrame.Request request(int id, long offset, int length);

    record ObjectBytes(CopyKey key) implements Subject {
        @Override
        public BulkFrame.Request request(int id, long offset, int length) {
            return new BulkFrame.ReadObject(id, key, offset, length);
        }

        @Override
        public String toString() {
            return "object " + key;
        }
    }

    record BlobBytes(String sha256) implements Subject {

        @Override
        public BulkFrame.Request request(int id, long offset, int length) {
            return new BulkFrame.ReadBlob(id, sha256, offset, length);
        }

        @Override
        public String toString() {
            return "blob " + sha256;
        }
    }
}
