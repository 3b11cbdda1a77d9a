package io.mobula.session.state;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.durable.DurableValues;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The further services that the runtime's {@link RunStorage} has for the state of actors. Thread safety: any thread. */
public interface StateStorage extends RunStorage {
    static StateStorage of(JobRuntime runtime) {
        return (StateStorage) runtime.runStorage(runtime.project());
    }

    /** They count towards the limits of the project. */
    DurableValues files();

    /**
     * Encodes a value so that later versions of its classes can read it. A value that contains a secret is encrypted,
     * as in {@link #saveSealed}.
     *
     * <p>Failure: {@code ValueException} if the value cannot travel, or contains refs or handles of actors that are not
     * detached.
     */
    default byte[] encodeState(Object state) {
        return encodeState(state, Map.of());
    }

    /** Also fails if the state contains one of these {@link SavedMaps#usedValues}, unless that value is immutable. */
    byte[] encodeState(Object state, Map<Object, String> mapValues);

    ClassLoader actorClasses(MobulaSession session);

    /** The classes of the code on this thread. Only the strict mode has others for a program than for its actors. */
    ClassLoader programClasses();

    /** Decodes with the classes of the session's actors. Sessions within the value become this one. */
    @Nullable
    Object loadState(SavedValue saved, MobulaSession session);

    /** Like {@link #loadState(SavedValue, MobulaSession)}, with other classes. */
    @Nullable
    Object loadState(SavedValue saved, MobulaSession session, ClassLoader classes);
}
