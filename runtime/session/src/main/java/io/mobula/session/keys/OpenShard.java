package io.mobula.session.keys;

import io.mobula.entries.EntryStore;

/** The parts of a shard that exist once it owns its entries. */
record OpenShard(ShardCommits commits, SavedAnswers answers, ShardTimers timers, Outbox outbox, Receipts receipts) {
    EntryStore store() {
        return commits.store();
    }

    void close() {
        commits.close();
        timers.close();
    }
}
