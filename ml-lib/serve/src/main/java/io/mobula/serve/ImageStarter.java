package io.mobula.serve;

import io.mobula.api.ActorBuilder;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Restorable;
import io.mobula.api.spi.Unlisted;
import io.mobula.serve.util.RetriedCalls;
import io.mobula.workflow.container.PinnedImage;
import java.io.IOException;
import java.util.Optional;

/** The starter of a server from an image. It saves the image that the first replica has found, so that all replicas of its version run that image (ADR 121). */
@Unlisted
final class ImageStarter extends Starter implements Restorable<Optional<PinnedImage>> {
    private final String name;
    private Optional<PinnedImage> pinned = Optional.empty();

    private ImageStarter(String name, Room room, ObjectRef<Blueprints> blueprints) {
        super(Mobula.current(), room, blueprints);
        this.name = name;
    }

    /** @param name the name that the builder gives the actor */
    @SuppressWarnings("unchecked") // the actor is registered with its own class, and takes every call to a Starter
    static ActorHandle<Starter> create(ActorBuilder actor, String name, Room room, ObjectRef<Blueprints> blueprints) {
        ActorHandle<ImageStarter> starter = actor.start(() -> new ImageStarter(name, room, blueprints));
        return (ActorHandle<Starter>) (ActorHandle<?>) starter;
    }

    @Override
    ActorHandle<Replica> start(String id) {
        ObjectRef<Blueprints> made = blueprints;
        Optional<PinnedImage> known = pinned;
        String starter = name;
        return builder(id).start(() -> {
            Blueprints version = made.get();
            return new Replica(id, version, known.isPresent() ? known : Optional.of(propose(starter, version)));
        });
    }

    /** Runs in a replica. Replicas that start together may propose different images, and all get the first one. */
    private static PinnedImage propose(String starter, Blueprints version) throws IOException, InterruptedException {
        PinnedImage found = PinnedImage.current(version.image().orElseThrow(), starter);
        ActorHandle<ImageStarter> handle = Mobula.current()
                .withNamespace(Serve.NAMESPACE)
                .find(ImageStarter.class, starter)
                .orElseThrow(() -> new IOException("The version was removed while its image was pulled"));
        return RetriedCalls.get(() -> handle.call(s -> s.pin(found)));
    }

    private PinnedImage pin(PinnedImage proposed) {
        if (pinned.isEmpty()) pinned = Optional.of(proposed);
        return pinned.get();
    }

    @Override
    public Optional<PinnedImage> snapshot() {
        return pinned;
    }

    @Override
    public void restore(Optional<PinnedImage> state) {
        pinned = state;
    }
}
