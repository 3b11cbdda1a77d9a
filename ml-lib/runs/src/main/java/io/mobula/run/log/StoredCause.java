package io.mobula.run.log;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.StoredRecord;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The reason why a trigger or a backfill has started a run.
 *
 * @param kind the name of a constant of the public {@code Cause.Kind}
 * @param source the name of the trigger or the backfill
 * @param slice empty if the run executes all steps
 */
@StoredRecord(30)
public record StoredCause(
        @Field(1) String kind,
        @Field(2) String source,
        @Field(3) List<String> files,
        @Field(4) Map<String, String> details,
        @Field(5) Optional<Slice> slice,
        @Field(6) Optional<StoredInterval> interval) {
    /** The part of a graph that the run executes; the public {@code Slice} explains the components. */
    public record Slice(
            @Field(1) List<String> upTo,
            @Field(2) List<String> from,
            @Field(3) List<String> only,
            @Field(4) boolean isMissingOnly) {}

    public static final StoredCause NONE = new StoredCause("NONE", "", List.of(), Map.of());

    /** The key of the detail with the zone of the run's scheduled time. */
    public static final String ZONE = "zone";

    /** A longer chain of runs that start each other is taken for a cycle. */
    public static final int MAX_CHAIN = 100;

    private static final String CHAIN = "chain";

    public StoredCause {
        details = new TreeMap<>(details);
    }

    /** The cause of a run of all steps. */
    public StoredCause(String kind, String source, List<String> files, Map<String, String> details) {
        this(kind, source, files, details, Optional.empty(), Optional.empty());
    }

    /**
     * The cause of a run that another run brings about. It keeps that run's zone and interval.
     *
     * @param earlier that run's own cause
     */
    public static StoredCause ofRun(String source, String run, String state, StoredCause earlier) {
        String chain = Integer.toString(1 + earlier.chain());
        return new StoredCause("RUN", source, List.of(), Map.of("run", run, "state", state, CHAIN, chain))
                .in(Optional.ofNullable(earlier.details.get(ZONE)).map(ZoneId::of))
                .covering(earlier.interval());
    }

    public boolean isCycle() {
        return chain() > MAX_CHAIN;
    }

    private int chain() {
        return Integer.parseInt(details.getOrDefault(CHAIN, "0"));
    }

    public StoredCause in(Optional<ZoneId> zone) {
        var more = new TreeMap<>(details);
        zone.ifPresent(known -> more.put(ZONE, known.getId()));
        return new StoredCause(kind, source, files, more, slice, interval);
    }

    /** Gives the run an interval, unless the cause has one. */
    public StoredCause covering(Optional<StoredInterval> other) {
        return new StoredCause(kind, source, files, details, slice, interval.or(() -> other));
    }

    /** Saves the cause as bytes, so that it can be read without any program's classes. */
    public Value save(Values values) {
        return values.save(RecordCodec.bytes(this), "the cause of a run");
    }

    public static StoredCause load(Value saved, Values values) {
        return values.load(saved) instanceof byte[] bytes ? RecordCodec.read(bytes, StoredCause.class) : NONE;
    }

    /** The cause of a run; {@link #NONE} if it has lost the files of a large cause. */
    public static StoredCause of(RunCommand.Start start, RunStorage storage) {
        try {
            return load(start.cause(), new Values(storage, ClassLoader.getPlatformClassLoader()));
        } catch (ObjectLostException lost) {
            return NONE;
        }
    }

    public static Map<String, String> detailsOf(RunCommand.Start start, RunStorage storage) {
        return of(start, storage).details();
    }
}
