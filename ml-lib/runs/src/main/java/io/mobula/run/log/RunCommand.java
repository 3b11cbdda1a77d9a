package io.mobula.run.log;

import io.mobula.api.spi.TraceContext;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A request from a user to a run. It is on disk before it is acknowledged, and the decider reads it from there. */
@StoredRecord(3)
public sealed interface RunCommand {
    /** The values whose files must exist for as long as the run does. */
    default List<Value> keptValues() {
        return List.of();
    }

    /**
     * The first command of every run.
     *
     * @param inputType if not empty, the input is JSON text that the decider converts to this type
     * @param traceParent the span within which the run was started
     * @param cause a {@link StoredCause}; nothing if the run was started directly
     */
    @Field(1)
    record Start(
            @Field(1) Value input,
            @Field(2) long scheduledForMillis,
            @Field(3) String inputType,
            @Field(value = 4, as = StoredTrace.class) Optional<TraceContext> traceParent,
            @Field(5) Value cause)
            implements RunCommand {
        public Start(Value input, long scheduledForMillis, String inputType) {
            this(input, scheduledForMillis, inputType, Optional.empty(), Value.NOTHING);
        }

        public Start(Value input, long scheduledForMillis) {
            this(input, scheduledForMillis, "");
        }

        public Start within(Optional<TraceContext> span) {
            return new Start(input, scheduledForMillis, inputType, span, cause);
        }

        public boolean hasCause() {
            return cause.saved().bytes().length > 0;
        }

        public boolean isJson() {
            return !inputType.isEmpty();
        }

        @Override
        public List<Value> keptValues() {
            return List.of(input, cause);
        }
    }

    /**
     * Sets the code that the run executes. The last one counts.
     *
     * @param ownerClass the class of the program that contains the definition
     * @param definition the user's function, with everything that it captures
     * @param outline a text that describes the definition to programs without its classes
     * @param classPath the jars of the program; nothing for an embedded one
     * @param checks describes the input and the signals to programs without their classes; may be nothing
     * @param version the number of the registered version that has this code
     * @param sinceMillis when a live run has moved to this code; 0 if the code came with the start or a retry
     * @param fileSteps a {@link StoredFileSteps}, if the workflow has steps from files
     */
    @Field(2)
    record Define(
            @Field(1) String ownerClass,
            @Field(2) Value definition,
            @Field(3) Value outline,
            @Field(4) Value classPath,
            @Field(5) Value checks,
            @Field(6) Optional<Integer> version,
            @Field(7) long sinceMillis,
            @Field(8) Optional<Value> fileSteps)
            implements RunCommand {
        public Define(String ownerClass, Value definition, Value outline, Value classPath) {
            this(ownerClass, definition, outline, classPath, Value.NOTHING, Optional.empty(), 0, Optional.empty());
        }

        /** Descriptions do not count. For example, only a registration has the check of the input. */
        public boolean hasCodeOf(Define other) {
            return equals(other.withChecks(checks)
                    .withFileSteps(fileSteps)
                    .withVersion(version)
                    .since(sinceMillis));
        }

        /** Names the code for people. Workflow files share their program, and differ only in their definitions. */
        public String build(String program) {
            return program + "." + new HashInput().value(definition).sha256().substring(0, 8);
        }

        public Define withChecks(Value saved) {
            return new Define(ownerClass, definition, outline, classPath, saved, version, sinceMillis, fileSteps);
        }

        public Define withFileSteps(Optional<Value> saved) {
            return new Define(ownerClass, definition, outline, classPath, checks, version, sinceMillis, saved);
        }

        public Define withVersion(Optional<Integer> number) {
            return new Define(ownerClass, definition, outline, classPath, checks, number, sinceMillis, fileSteps);
        }

        public Define since(long millis) {
            return new Define(ownerClass, definition, outline, classPath, checks, version, millis, fileSteps);
        }

        @Override
        public List<Value> keptValues() {
            return Stream.concat(Stream.of(definition, outline, classPath, checks), fileSteps.stream())
                    .toList();
        }
    }

    /**
     * Sends a signal to the run.
     *
     * @param id a signal with the name and id of an earlier one is ignored
     * @param isJson whether the payload is JSON text that must be converted to the signal's type
     */
    @Field(3)
    record Send(
            @Field(1) String name,
            @Field(2) String id,
            @Field(3) Value payload,
            @Field(4) boolean isJson) implements RunCommand {
        @Override
        public List<Value> keptValues() {
            return List.of(payload);
        }
    }

    /**
     * Continues an ended run in its next generation.
     *
     * @param causes failed steps within these paths run again
     * @param from all steps within these paths run again
     * @param kept the results of these steps count even if the steps have other arguments now
     */
    @Field(4)
    record Restart(
            @Field(1) List<String> causes,
            @Field(2) List<String> from,
            @Field(3) List<String> kept) implements RunCommand {
        public Restart(List<String> causes, List<String> from) {
            this(causes, from, List.of());
        }

        public Restart withCauses(List<String> more) {
            return new Restart(
                    Stream.concat(causes.stream(), more.stream()).distinct().toList(), from, kept);
        }
    }

    /**
     * Ends the pause before the next attempt of some steps. It has no effect on later pauses.
     *
     * @param failedAttempts for the path of each step, the number of the attempt that has failed
     */
    @Field(7)
    record SkipPause(@Field(1) Map<String, Integer> failedAttempts) implements RunCommand {}

    /**
     * Ends steps without running them. It belongs to the {@link Restart} before it.
     *
     * @param steps their paths, without the numbers of blocks' attempts
     */
    @Field(8)
    record Mark(
            @Field(1) List<String> steps,
            @Field(2) As as,
            @Field(3) String reason,
            @Field(4) long atMillis) implements RunCommand {
        public enum As {
            DONE,
            SKIPPED
        }

        /** The detail of the steps in the history, for people. */
        public String detail() {
            return "marked as " + as.name().toLowerCase(Locale.ROOT) + ": " + reason;
        }
    }

    /** Says that the earlier commands, and the first events, are copies from another run. That run may be deleted. */
    @Field(9)
    record CopiedFrom(@Field(1) String run, @Field(2) String step) implements RunCommand {}

    @Field(5)
    enum Control implements RunCommand {
        PAUSE,
        RESUME,
        CANCEL,
        KILL
    }
}
