package io.mobula.session.host;

import io.mobula.core.directory.SavedSnapshot;
import io.mobula.core.message.DurableValue;
import io.mobula.entries.Changes;
import io.mobula.entries.EntryStore;
import io.mobula.entries.Image;
import io.mobula.session.MobulaSession;
import io.mobula.session.RunningTask;
import io.mobula.session.state.SavedMaps;
import io.mobula.session.state.StateStorage;
import java.util.List;
import java.util.Map;

/** The saved maps of one life of a restorable actor. Each snapshot has an image of them (MAP-2). Thread safety: any thread. */
final class ActorMaps {
    /** Each snapshot repeats the recent changes, so they soon become a file. */
    private static final int MAX_RECENT_BYTES = 16 << 10;

    private final EntryStore store;
    private final SavedMaps maps;

    ActorMaps(Image saved, MobulaSession session) {
        StateStorage storage = StateStorage.of(session.runtime());
        this.store = new EntryStore(saved, storage.files());
        this.maps = new SavedMaps(store, new byte[0], session);
    }

    <V> Map<String, V> named(String name) {
        return maps.named(name);
    }

    void takeTypesFrom(Object actor) {
        maps.takeTypesFrom(actor);
    }

    void callRuns(RunningTask call) {
        maps.callRuns(call);
    }

    /** Call it only while no call of the actor runs. It may write a file. */
    Image image(Object actor) {
        var changes = new Changes();
        Runnable applied = maps.addChanges(actor, changes);
        store.apply(changes);
        applied.run();
        return store.beginImage(MAX_RECENT_BYTES).get();
    }

    EntryStore store() {
        return store;
    }

    static List<DurableValue> filesOf(SavedSnapshot snapshot) {
        return snapshot instanceof SavedSnapshot.WithMaps with ? with.mapFiles() : List.of();
    }

    void close() {
        maps.close();
        store.close();
    }
}
