package io.mobula.wire.value;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.RefKey;
import java.util.Map;

/**
 * Lets the session convert the refs, actor handles, groups and sessions inside a value to descriptions and back. Called
 * on the thread that encodes or decodes.
 */
public interface RefsPort {
    /** Returns the key to encode for a ref, and makes sure that its owner will learn of the new holder (REF-5). */
    RefKey export(ObjectRef<?> ref);

    /** Returns the ref for a decoded key. */
    ObjectRef<?> resolve(RefKey key);

    /** Returns the description to encode for an actor handle, including the ref that keeps the actor alive. */
    default ActorHandleData export(ActorHandle<?> handle) {
        throw outside("an actor's handle");
    }

    /** Returns the actor handle for a decoded description. */
    default ActorHandle<?> resolve(ActorHandleData data) {
        throw outside("an actor's handle");
    }

    /** Returns the description to encode for a placement group. Holders of groups are not counted. */
    default GroupSpec export(PlacementGroup group) {
        throw outside("a placement group");
    }

    /** Returns the placement group for a decoded description. */
    default PlacementGroup resolve(GroupSpec spec) {
        throw outside("a placement group");
    }

    /** Returns the namespace to encode in place of a session. */
    String export(Mobula session);

    /** Returns the decoding process's own session, which replaces an encoded one. */
    Mobula session(String namespace);

    /** A port that refuses everything, for use outside messages, where no owner would learn of a ref (REF-10). */
    RefsPort NONE = new RefsPort() {
        @Override
        public RefKey export(ObjectRef<?> ref) {
            throw outside("an ObjectRef");
        }

        @Override
        public ObjectRef<?> resolve(RefKey key) {
            throw outside("an ObjectRef");
        }

        @Override
        public String export(Mobula session) {
            throw outside("a session");
        }

        @Override
        public Mobula session(String namespace) {
            throw outside("a session");
        }
    };

    private static ValueException outside(String what) {
        return new ValueException(
                ErrorCode.REF_OUTSIDE_MESSAGE,
                "A value with " + what + " inside was encoded or decoded outside of a call: its owner would not learn"
                        + " who holds it. Return it from a task or put it",
                null);
    }

    /** The objects that a snapshot must not contain if they can change, by identity, each with the name of its saved map. */
    default Map<Object, String> savedMapValues() {
        return Map.of();
    }
}
