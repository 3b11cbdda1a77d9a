package io.mobula.run.exec;

import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.SetUse;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.StepArguments;
import io.mobula.run.log.Value;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The body of a task as the decider knows it. */
public interface TaskCode {
    /** The hash of the code that the body reaches. */
    long hash();

    /** The digests of the data that the body gets. */
    StepArguments digests(Scope scope);

    /** The sizes of the sets and maps in that data whose order is a matter of chance. */
    Collection<Integer> setSizes(Scope scope);

    SetUse setUse();

    /** Whether the body may return a list or an array in the order of a static set or map. */
    default boolean mayListStaticSet() {
        return (List.class.isAssignableFrom(resultType()) || resultType().isArray())
                && !setUse().statics().isEmpty()
                && setUse().iteratesUnordered();
    }

    /** False if the result depends on more than a key of the cache says. */
    default boolean isCacheable() {
        return true;
    }

    /** The files of the projects in its {@link io.mobula.run.cache.ProjectCall}s. */
    ProjectDigests projectDigests();

    /** See {@link LoadedBody#onlyContinuesSavedWork}. */
    default boolean onlyContinuesSavedWork() {
        return false;
    }

    /** Whether the body only watches work outside its node, such as a pod. */
    default boolean runsOffNode() {
        return false;
    }

    default Debugger debugger() {
        return Debugger.NONE;
    }

    /** Why the body must not run, if it reads the result of a marked step. */
    default Optional<String> missingInput() {
        return Optional.empty();
    }

    /** May read class files, so call it only when a difference must be put into words. */
    FactNames factNames();

    /** The declared type of the body's result. */
    Class<?> resultType();

    /**
     * Saves the body for its hosts. Called only if the task has no recorded result.
     *
     * @param effectId tells this effect of the step from those of other runs with its id, and from its earlier effects
     */
    Saved save(Scope scope, String effectId);

    /**
     * A body that is ready to be sent.
     *
     * @param arguments all values that the body can read; they are part of its cache key
     */
    record Saved(StepBody body, BodyCode method, List<Value> arguments) {}
}
