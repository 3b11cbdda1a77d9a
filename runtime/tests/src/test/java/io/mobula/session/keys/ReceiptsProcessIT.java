package io.mobula.session.keys;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.ConnectOptions;
import io.mobula.api.KeyHandle;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.entries.EntryStore;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Slow, because receipts are released after half a minute. */
@Tag("slow")
@Timeout(300)
class ReceiptsProcessIT {
    static final class Empty implements Restorable<Integer> {
        @Override
        public Integer snapshot() {
            return 0;
        }

        @Override
        public void restore(Integer saved) {}
    }

    @Test
    void callsBetweenKeysLeaveNoEntries(@TempDir Path folder) throws InterruptedException {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            ActorsByKey<Empty> keys = mobula.byKey(Empty.class, "keys").define(_ -> new Empty());
            keys.of("caller")
                    .run(_ -> {
                        keys.of("awaited").call(Empty::snapshot).get();
                        for (int i = 0; i < 3_000; i++)
                            keys.of("sent " + i % 50).send(Empty::snapshot);
                    })
                    .get();
            assertTrue(entriesOfCalls(keys.of("caller")) > 3_000);

            for (String key : List.of("caller", "awaited", "sent 1", "sent 49"))
                while (entriesOfCalls(keys.of(key)) > 0) Thread.sleep(1_000);
        }
    }

    /** Counts in the shard of this key. */
    private static long entriesOfCalls(KeyHandle<Empty> key) {
        return key.call(_ -> {
                    KeyShard shard = ((KeyContext) ActorContext.current()).shard();
                    EntryStore saved = new StoredShard(
                                    shard.storage(),
                                    shard.host().awaitDefinition().orElseThrow(),
                                    shard.start.index())
                            .read();
                    return Stream.of(KeyEntries.OPEN_CALLS, KeyEntries.ENDED_CALLS, KeyEntries.RECEIPTS)
                            .flatMap(saved::withPrefix)
                            .count();
                })
                .get();
    }
}
