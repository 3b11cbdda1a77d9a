package io.mobula.serve;

import io.mobula.api.ActorBuilder;
import io.mobula.api.ActorHandle;
import io.mobula.api.Isolation;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.Unlisted;
import java.util.Map;
import java.util.Optional;

/** The actor that starts the replicas of one version of a deployment. It runs with the classes of the program that deployed this version. The controller cannot start them, because it runs with the classes of the first program that used {@link Serve}. */
@Unlisted
sealed class Starter permits ImageStarter {
    /** The concurrency group of a replica for calls that must not wait behind requests. */
    static final String CONTROL = "control";

    /** The group for the bytes of WebSockets. Each has at most one such call, so none waits for another. */
    static final String SOCKETS = "sockets";

    private static final int CONTROL_CALLS = 4;

    private final Mobula mobula;
    private final Room room;
    final ObjectRef<Blueprints> blueprints;

    /**
     * The room that a replica needs on its node.
     *
     * @param each the resources that a replica reserves until it ends
     * @param maxOngoing see {@link CallSlots#concurrency}
     * @param variables if there are any, each replica gets a process of its own with them
     */
    record Room(Resources each, int maxOngoing, Map<String, String> variables) {}

    /** @param blueprints passed to the replicas as a ref and never read here, because the value may have gigabytes */
    Starter(Mobula mobula, Room room, ObjectRef<Blueprints> blueprints) {
        this.mobula = mobula;
        this.room = room;
        this.blueprints = blueprints;
    }

    /** Returns the actor name of a replica. */
    static String actor(String replica) {
        return "replica " + replica;
    }

    /** Starts a replica and returns its handle at once, without waiting for the user's factory. */
    ActorHandle<Replica> start(String id) {
        ObjectRef<Blueprints> made = blueprints;
        return builder(id).start(() -> new Replica(id, made.get()));
    }

    final ActorBuilder builder(String id) {
        ActorBuilder replica = mobula.withNamespace(Serve.NAMESPACE).actor();
        if (!room.variables().isEmpty())
            replica = replica.isolated(new Isolation(Optional.empty(), room.variables(), Optional.empty()));
        return replica.name(actor(id))
                .resources(room.each())
                .maxConcurrency(room.maxOngoing())
                .concurrencyGroup(CONTROL, CONTROL_CALLS)
                .concurrencyGroup(SOCKETS, room.maxOngoing())
                .detached();
    }
}
