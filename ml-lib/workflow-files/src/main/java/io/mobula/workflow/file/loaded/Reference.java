package io.mobula.workflow.file.loaded;

import io.mobula.yaml.Place;
import java.util.Optional;

/**
 * A constant name of another workflow or trigger in a file. Only the project can tell whether it exists.
 *
 * @param trigger the file's trigger that watches it; empty for a step
 */
public record Reference(Kind kind, String name, Place place, Optional<String> trigger) {
    public enum Kind {
        /** A workflow that is started, and so must be registered. */
        STARTED_WORKFLOW,
        /** A workflow whose runs are awaited. A program may run it without a registration. */
        WATCHED_WORKFLOW,
        TRIGGER
    }
}
