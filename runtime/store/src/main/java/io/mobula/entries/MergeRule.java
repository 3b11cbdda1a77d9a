package io.mobula.entries;

import java.util.List;

/**
 * Chooses the files to merge: the newest ones, as far as an older file is no larger than all newer ones together. A byte
 * is thus rewritten only when its file doubles, and the number of files grows with the logarithm of the store's size.
 *
 * <p>Source: the universal compaction of RocksDB.
 */
final class MergeRule {
    static final int MIN_FILES = 4;

    private MergeRule() {}

    /**
     * @param sizes the newest first
     * @return how many of the first files to merge; 0 for none
     */
    static int count(List<Long> sizes) {
        int count = 0;
        long newer = 0;
        for (int i = 0; i < sizes.size(); i++) {
            if (i + 1 >= MIN_FILES && sizes.get(i) <= newer) count = i + 1;
            newer += sizes.get(i);
        }
        return count;
    }
}
