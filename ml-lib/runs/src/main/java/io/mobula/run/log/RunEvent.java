package io.mobula.run.log;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.record.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** A fact about one step that the decider has written to the run's log. */
public sealed interface RunEvent {
    String path();

    /** The files that must exist for as long as the event is in the log. */
    default List<SavedValue.File> files() {
        return List.of();
    }

    /**
     * The identity of a step, by which it is recognised when the run is replayed.
     *
     * @param codeHash the hash of the code that the body reaches; 0 for steps without a body
     * @param detail see {@link StepKind}
     * @param repeats how often the step had succeeded before a retry of the run made it run again
     * @param arguments empty if none are recorded, as for steps without a body
     * @param ticket present for the kind {@link StepKind#POOL}
     * @param assetVersions in the entry with the assets that a step has read or made, the version of each
     * @param mark present if a person has ended the step without running it
     * @param endMillis present for a sleep or a time limit
     */
    record Step(
            @Field(1) StepKind kind,
            @Field(2) long codeHash,
            @Field(3) String detail,
            @Field(4) int repeats,
            @Field(5) Optional<StepArguments> arguments,
            @Field(6) Optional<PoolTicket> ticket,
            @Field(7) Map<String, String> assetVersions,
            @Field(8) Optional<RunCommand.Mark.As> mark,
            @Field(9) OptionalLong endMillis) {
        public Step(StepKind kind, long codeHash, String detail, int repeats, Optional<StepArguments> arguments) {
            this(
                    kind,
                    codeHash,
                    detail,
                    repeats,
                    arguments,
                    Optional.empty(),
                    Map.of(),
                    Optional.empty(),
                    OptionalLong.empty());
        }

        public Step(StepKind kind, long codeHash, String detail, int repeats) {
            this(kind, codeHash, detail, repeats, Optional.empty());
        }

        public Step withRepeats(int count) {
            return new Step(kind, codeHash, detail, count, arguments, ticket, assetVersions, mark, endMillis);
        }

        public Step endedBy(RunCommand.Mark command) {
            return new Step(
                    kind,
                    codeHash,
                    command.detail(),
                    repeats,
                    arguments,
                    ticket,
                    assetVersions,
                    Optional.of(command.as()),
                    endMillis);
        }

        public static Step ofPool(PoolTicket ticket) {
            return new Step(
                    StepKind.POOL,
                    0,
                    ticket.describe(),
                    0,
                    Optional.empty(),
                    Optional.of(ticket),
                    Map.of(),
                    Optional.empty(),
                    OptionalLong.empty());
        }

        public static Step ofAssets(Map<String, String> versions) {
            return new Step(
                    StepKind.VALUE,
                    0,
                    "",
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    new TreeMap<>(versions),
                    Optional.empty(),
                    OptionalLong.empty());
        }

        /** A sleep or a time limit. */
        public static Step until(StepKind kind, long endMillis) {
            return new Step(
                    kind,
                    0,
                    "",
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    Map.of(),
                    Optional.empty(),
                    OptionalLong.of(endMillis));
        }

        /** A step without a body. */
        public static Step local(StepKind kind, String detail) {
            return new Step(kind, 0, detail, 0);
        }
    }

    /**
     * An attempt is due. It may wait for resources before it runs.
     *
     * @param cacheMiss why the cache had no result for the step. Written for people only
     * @param locations the digests of the locations in a catalog whose slots the attempt holds
     */
    @Field(1)
    record Began(
            @Field(1) String path,
            @Field(2) Step step,
            @Field(3) int generation,
            @Field(4) int attempt,
            @Field(5) long atMillis,
            @Field(6) Optional<String> cacheMiss,
            @Field(7) List<String> locations)
            implements RunEvent {
        public Began(String path, Step step, int generation, int attempt, long atMillis) {
            this(path, step, generation, attempt, atMillis, Optional.empty(), List.of());
        }

        public Began withCacheMiss(Optional<String> why) {
            return new Began(path, step, generation, attempt, atMillis, why, locations);
        }

        public Began writing(List<String> digests) {
            return new Began(path, step, generation, attempt, atMillis, cacheMiss, digests);
        }
    }

    /**
     * The body runs on this node, or a pool has given its slot. Not written for short bodies.
     *
     * @param node for a slot, the program that has given it
     */
    @Field(2)
    record Running(
            @Field(1) String path,
            @Field(2) String node,
            @Field(3) long atMillis) implements RunEvent {}

    /** @param reads present if the step's files were looked at */
    @Field(3)
    record Succeeded(
            @Field(1) String path,
            @Field(2) Value value,
            @Field(3) boolean cached,
            @Field(4) long atMillis,
            @Field(5) Optional<StepReads> reads)
            implements RunEvent {
        public Succeeded(String path, Value value, boolean cached, long atMillis) {
            this(path, value, cached, atMillis, Optional.empty());
        }

        @Override
        public List<SavedValue.File> files() {
            return value.saved().files();
        }
    }

    /**
     * An attempt of a step has failed.
     *
     * @param retryAtMillis when the next attempt is due; empty if the step has failed for good
     */
    @Field(4)
    record Failed(
            @Field(1) String path,
            @Field(2) Failure failure,
            @Field(3) OptionalLong retryAtMillis,
            @Field(4) long atMillis)
            implements RunEvent {
        @Override
        public List<SavedValue.File> files() {
            return failure.thrown().exception().saved().files();
        }
    }

    /**
     * Output of the body.
     *
     * @param atMillis when the decider got it; empty if it is not known, as for warnings
     */
    @Field(5)
    record Printed(
            @Field(1) String path,
            @Field(2) String text,
            @Field(3) OptionalLong atMillis) implements RunEvent {
        public Printed(String path, String text) {
            this(path, text, OptionalLong.empty());
        }
    }

    /**
     * A step has taken the oldest waiting signal of this name.
     *
     * @param number the position of the signal among the run's signals of this name, from 0
     * @param problem why the signal was refused; empty if it was accepted
     */
    @Field(6)
    record SignalTaken(
            @Field(1) String path,
            @Field(2) String name,
            @Field(3) long number,
            @Field(4) String problem) implements RunEvent {}

    /** A loop has finished this many rounds. Only the value that it carries on is needed of them. */
    @Field(7)
    record Rounds(
            @Field(1) String path,
            @Field(2) long count,
            @Field(3) int generation,
            @Field(4) Value carried) implements RunEvent {
        @Override
        public List<SavedValue.File> files() {
            return carried.saved().files();
        }
    }

    /** The attempt has saved or read an artifact. After a crash the event may be written twice. */
    @Field(9)
    record Used(@Field(1) String path, @Field(2) ArtifactUse artifact) implements RunEvent {
        @Override
        public List<SavedValue.File> files() {
            return artifact.store().saved().files();
        }
    }

    /**
     * The resources of the attempt that ends next. Written for people only, and not for short bodies.
     *
     * @param cpuMillis the CPU time of the body's own thread
     * @param allocatedBytes the heap that this thread has allocated in all, including garbage
     */
    @Field(11)
    record Usage(
            @Field(1) String path,
            @Field(2) Map<String, Double> reserved,
            @Field(3) long cpuMillis,
            @Field(4) long allocatedBytes)
            implements RunEvent {}

    /** The largest number of attempts that the step's retry rule allows. Written for people only, when an attempt fails. */
    @Field(12)
    record AttemptLimit(@Field(1) String path, @Field(2) int attempts) implements RunEvent {}

    /** A map has this many items. Written for people only, perhaps more than once. */
    @Field(10)
    record Items(@Field(1) String path, @Field(2) int count) implements RunEvent {}

    /** Keeps the files of a value that is not the result of a step, such as a large item of a map. */
    @Field(8)
    record Kept(
            @Field(1) String path,
            @Field(value = 2, as = StoredFile.class) List<SavedValue.File> files) implements RunEvent {}
}
