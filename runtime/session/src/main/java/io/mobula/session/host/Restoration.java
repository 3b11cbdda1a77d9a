package io.mobula.session.host;

import io.mobula.core.actor.SavedAnswer;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.entries.Changes;
import io.mobula.entries.Image;
import io.mobula.session.MobulaSession;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last snapshot of an actor, while its next life begins. It is read when it is first needed: after the factory, unless
 * the factory uses a saved map.
 *
 * <p>A snapshot is an array of the state, the saved answers, a random number, and the recent changes of saved maps if the
 * actor has any. Only the first two are required.
 */
final class Restoration {
    private static final int RECENT_CHANGES = 3;

    private final DirectoryReply.Creation creation;
    private final SnapshotStorage storage;
    private final MobulaSession session;
    private @Nullable Object @Nullable [] parts;

    Restoration(DirectoryReply.Creation creation, SnapshotStorage storage, MobulaSession session) {
        this.creation = creation;
        this.storage = storage;
        this.session = session;
    }

    /** @param salt equal states must not share a file, because each file is deleted when the next one is saved */
    static @Nullable Object[] parts(Object state, List<SavedAnswer> answers, long salt, Optional<Image> maps) {
        Object[] saved = SavedAnswerCodec.write(answers);
        return maps.isEmpty()
                ? new @Nullable Object[] {state, saved, salt}
                : new @Nullable Object[] {
                    state, saved, salt, maps.get().recent().encode()
                };
    }

    long number() {
        return creation.snapshotNumber();
    }

    Object state() throws InterruptedException {
        return Objects.requireNonNull(parts()[0]);
    }

    List<SavedAnswer> answers() throws InterruptedException {
        return SavedAnswerCodec.read((Object[]) Objects.requireNonNull(parts()[1]));
    }

    boolean hasMaps() throws InterruptedException {
        return parts().length > RECENT_CHANGES;
    }

    ActorMaps maps() throws InterruptedException {
        if (!hasMaps()) return new ActorMaps(Image.empty(), session);
        var recent = Changes.decode((byte[]) Objects.requireNonNull(parts()[RECENT_CHANGES]));
        var image = new Image(ActorMaps.filesOf(creation.snapshot()), recent);
        return storage.whenThere(() -> new ActorMaps(image, session));
    }

    private @Nullable Object[] parts() throws InterruptedException {
        if (parts == null) parts = session.runtime().payloads().load(storage.load(creation.snapshot()), session);
        return parts;
    }
}
