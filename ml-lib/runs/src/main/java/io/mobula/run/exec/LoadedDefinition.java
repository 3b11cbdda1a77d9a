package io.mobula.run.exec;

import io.mobula.run.log.StoredInterval;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The definition of a workflow that was loaded from data. Its own class says nothing about its program or its input. */
public interface LoadedDefinition extends KeepsDecimals {
    /** A class whose loader finds all classes that the steps use. */
    Class<?> owner();

    /** The name of the file, without its folder. */
    String main();

    /**
     * The contents of the source files by their paths, if the definition holds them. A path that begins with the
     * character 0 names another part, such as a packed Python project.
     */
    default Map<String, byte[]> files() {
        return Map.of();
    }

    /** The shared variables that the files read, by their names. Each value is YAML in one line. */
    default Map<String, byte[]> variables() {
        return Map.of();
    }

    /** The definition as the hash of a version counts it: without the fields that repeat a part of its files. */
    default LoadedDefinition asHashed() {
        return this;
    }

    /** JSON text that shows the form of the input. */
    String exampleInput();

    /** Parses the definition's source, so the caller keeps the result. A graph's result can also wire that graph. */
    Parsed parse();

    /** The facts that only the parsed source has. They are not stored. */
    interface Parsed {
        JsonCheck inputCheck();

        /** Throws {@link IllegalArgumentException} if a run with this input would fail before its first step. */
        void checkInput(@Nullable Object input);

        /** The zone in which the workflow reads dates. */
        ZoneId zone();

        /** For each schedule in the source itself, the last interval that is complete at this time. */
        default List<StoredInterval> intervalsAt(Instant time) {
            return List.of();
        }
    }
}
